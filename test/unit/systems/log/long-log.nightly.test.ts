import { expect, test } from 'vitest';
import { validateLog } from '../../../../checker/systems/log/validate-log.ts';
import { writeLog } from '../../../../checker/systems/log/write.ts';
import { etcdRaftLog } from '../../../../specs/logs/etcd-raft.ts';
import { longRaftLog, raftLog } from './long-raft-log.ts';

test('a long log of Raft matches to its end, and its properties are checked up to the work limit', {
  timeout: 600_000,
}, () => {
  const { result: explanation, monitor: judged } = validateLog(raftLog, longRaftLog(66_000));
  expect(explanation).toMatchObject({ lines: 66_005, matched: 66_005, mismatches: [] });
  expect([judged.checkedChanges, judged.changes]).toEqual([2497, 47_161]);
});

test("etcd's raft generates logs that match its mapping", () => {
  for (const seed of [1, 2, 3]) {
    const log = [...writeLog(etcdRaftLog, 500, seed)];
    const { matched, mismatches } = validateLog(etcdRaftLog, log).result;
    expect([matched, mismatches]).toEqual([log.length, []]);
  }
});
