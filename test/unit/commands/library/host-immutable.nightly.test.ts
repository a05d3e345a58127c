import * as immutable from 'immutable';
import { expect, test } from 'vitest';

test('the library leaves Immutable.js as it is', async () => {
  const smallMapNode = Object.getPrototypeOf(Reflect.get(immutable.Map([[0, 0]]), '_root'));
  const methods = () => [immutable.Record.prototype, smallMapNode].map(Object.entries);
  const before = methods();
  const { check } = await import('../../../../checker/commands/library/check.ts');
  const { coreOf } = await import('../../../../checker/systems/service/core-of.ts');
  const { Entry, raft } = await import('../../../../models/raft.ts');
  const { raftSpec } = await import('../../../../specs/raft.ts');
  coreOf(raft, raftSpec, 'server', { records: [Entry] });
  expect(await check(raftSpec, { scope: 'a server alone' })).toMatchObject({ verdict: 'HOLDS' });
  expect(methods()).toEqual(before);
});
