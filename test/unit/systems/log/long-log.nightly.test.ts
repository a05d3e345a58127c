import { expect, test } from 'vitest';
import { validateLog } from '../../../../checker/systems/log/validate-log.ts';
import { longRaftLog, raftLog } from './long-raft-log.ts';

test('a long log of Raft matches to its end, and its properties are checked up to the work limit', {
  timeout: 600_000,
}, () => {
  const { result: explanation, monitor: judged } = validateLog(raftLog, longRaftLog(66_000));
  expect(explanation).toMatchObject({ lines: 66_005, matched: 66_005, mismatches: [] });
  expect([judged.checkedChanges, judged.changes]).toEqual([2497, 47_161]);
});
