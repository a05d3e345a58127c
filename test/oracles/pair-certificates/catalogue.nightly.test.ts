import assert from 'node:assert';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { configure } from '../../../checker/language/spec/configuration.ts';
import type { SpecResults } from '../../../checker/output/report/spec-results.ts';
import { raftSpec } from '../../../specs/raft.ts';
import { allSpecs } from '../../support/all-specs.ts';
import { checkCertificate } from './check.ts';
import { CORRUPTIONS, skipDeliveries } from './corruptions.ts';
import { certificateOf, runCovering } from './from-proof.ts';

const saved: readonly SpecResults[] = JSON.parse(
  readFileSync('counterexamples/results.json', 'utf8'),
);
const proofs = saved.flatMap(({ spec, scopes }) =>
  scopes.flatMap(({ name, cells }) =>
    cells === undefined ? [] : { spec, scope: name ?? undefined, cells },
  ),
);

const READS_IS_UP = 'a leader commits its log once majorities have acknowledged it';

/** By spec and scope, the invariants that need a backward refutation, or read more than two local states and the history. */
const UNCONFIRMED: Readonly<Record<string, readonly string[]>> = {
  'raft-membership: two of three members leave, under any network': [READS_IS_UP],
  'raft-membership: any network': ['leaders have every committed entry', READS_IS_UP],
  'raft-membership: deep any network': ['leaders have every committed entry', READS_IS_UP],
  'raft-membership: a command, under any network': [
    'leaders have every committed entry',
    READS_IS_UP,
  ],
  'raft-membership: deep, with a command': ['leaders have every committed entry', READS_IS_UP],
  'raft-one-server: any network': [READS_IS_UP],
  'raft-one-server: a server joins, under any network': [READS_IS_UP],
  'raft-one-server: deep any network': [READS_IS_UP],
  'raft-one-server: a command, under any network': [
    'leaders have every committed entry',
    READS_IS_UP,
  ],
  'raft-one-server: deep, with a command': ['leaders have every committed entry', READS_IS_UP],
  'raft-snapshots: any network': [
    'followers have the entries that their leader counts as replicated',
  ],
};

test.each(proofs)(
  'the proof of $spec in $scope is confirmed',
  { timeout: 1_800_000 },
  ({ spec, scope, cells }) => {
    const declared = allSpecs.find(({ name }) => name === spec);
    assert(declared);
    const configuration = configure(declared, { scope });
    const certificate = certificateOf(runCovering(configuration));
    expect(certificate.cells).toHaveLength(cells);
    expect(checkCertificate(configuration, certificate)).toHaveProperty(
      'unconfirmed',
      UNCONFIRMED[`${spec}: ${scope}`] ?? [],
    );
  },
);

test('each corrupted certificate of Raft is rejected', () => {
  const configuration = configure(raftSpec, { scope: 'five servers', set: { maxTerm: 2 } });
  const certificate = certificateOf(runCovering(configuration));
  for (const [name, corrupt, reason] of CORRUPTIONS)
    expect(() => checkCertificate(configuration, corrupt(certificate)), name).toThrow(reason);
});

test('a proof is rejected if it skips deliveries only in deep cells, which the audit hardly sees', () => {
  skipDeliveries(6);
  const configuration = configure(raftSpec, { scope: 'any network' });
  const certificate = certificateOf(runCovering(configuration));
  expect(() => checkCertificate(configuration, certificate)).toThrow(/is missing|leads to no cell/);
});
