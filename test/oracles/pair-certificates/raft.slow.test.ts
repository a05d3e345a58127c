import { expect, test } from 'vitest';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { raftSpec } from '../../../specs/raft.ts';
import { checkCertificate } from './check.ts';
import { certificateOf, runCovering } from './from-proof.ts';

for (const { scope, tags, ...size } of [
  { scope: 'four servers', tags: [], cells: 28, pairs: 252_662 },
  { scope: 'five servers', tags: ['full'], cells: 51, pairs: 961_437 },
])
  test(`the cells of Raft with '${scope}' and two terms imply all invariants`, { tags }, () => {
    const configuration = configure(raftSpec, { scope, set: { maxTerm: 2 } });
    const result = checkCertificate(configuration, certificateOf(runCovering(configuration)));
    expect(result).toMatchObject({ ...size, unconfirmed: [] });
    expect(result).toHaveProperty('confirmed.length', 19);
  });
