import * as immutable from 'immutable';
import { expect, test } from 'vitest';

test('the library leaves Immutable.js as it is', async () => {
  const methods = () => Object.entries(immutable.Record.prototype);
  const before = methods();
  const { check } = await import('../../../../checker/commands/library/check.ts');
  const { coreOf } = await import('../../../../checker/systems/service/core-of.ts');
  const { Entry, raft } = await import('../../../../models/raft.ts');
  const { raftSpec } = await import('../../../../specs/raft.ts');
  coreOf(raft, raftSpec, 'server', { records: [Entry] });
  expect(await check(raftSpec, { scope: 'a server alone' })).toMatchObject({ verdict: 'HOLDS' });
  expect(methods()).toEqual(before);
});
