import { expect, test } from 'vitest';
import { checkTransactions } from '../../../../checker/systems/transactions/check-transactions.ts';
import { ANOMALIES, LEVELS } from '../../../../checker/systems/transactions/levels.ts';
import type { RecordedTransaction } from '../../../../checker/systems/transactions/transaction.ts';
import { transactionsOf } from './notation.ts';

/** For each anomaly a history that has it, and the transactions that prove it. */
const EXAMPLES: readonly (readonly [keyof typeof ANOMALIES, readonly string[], number])[] = [
  ['unknown value', ['ax1', 'rx12'], 1],
  ['repeated append', ['ax1', 'rx11'], 1],
  ['forgotten append', ['ax1 rx'], 1],
  ['early append', ['rx1 ax1'], 1],
  ['two orders', ['ax1', 'ax2', 'rx12', 'rx21'], 2],
  ['two orders', ['ax1', 'rx1', 'ax2', 'rx2'], 2],
  ['two orders', ['ax1', 'ax2', 'ax3', 'rx12', 'rx13'], 2],
  ['half a transaction', ['ax1 ax2', 'rx1'], 2],
  ['half a transaction', ['ax1 ax2', 'ax3', 'rx132'], 2],
  ['dirty read', ['ax1!', 'rx1'], 2],
  ['mixed writes', ['ax1 ay1', 'ax2 ay2', 'rx12', 'ry21'], 2],
  ['circular reads', ['ax1 ry1', 'ay1 rx1'], 2],
  ['circular reads', ['ax1 rx12', 'ax2'], 2],
  ['lost append', ['ax1', 'ax2', 'rx1.'], 2],
  // The client of 1 got no answer, but others saw it.
  ['lost append', ['ax1?', 'rx1', 'rx.'], 3],
  ['lost append', ['ax1 ay1?', 'ry1', 'rx.'], 3],
  ['lost append', ['ax1 ay1?', 'ay2', 'rx.', 'ry12.'], 3],
  ['lost update', ['rx ax1', 'rx ax2', 'rx12'], 2],
  ['lost update', ['rx ax1', 'rx ax2'], 2],
  ['read skew', ['ax1 ay1', 'rx1 ry'], 2],
  ['read skew', ['ax1', 'ax2', 'ax3', 'rx rx123'], 2],
  ['read skew', ['rx az2 ay1', 'ry az3 ax1'], 2],
  ['long fork', ['ax1', 'ay1', 'rx1 ry', 'rx ry1'], 4],
  ['write skew', ['rx ay1', 'ry ax1'], 2],
  ['stale read', ['ax1', 'rx'], 2],
  ['causal reverse', ['ax1', 'ay1', 'rx ry1*'], 3],
  ['effect before its cause', ['rx1', 'ax1'], 2],
];

test.each(EXAMPLES)('%s: %j', (name, texts, proof) => {
  const history = transactionsOf(...texts);
  const { forbiddenBy } = ANOMALIES[name];
  for (const [at, level] of LEVELS.entries()) {
    const { outcome, strongest, anomaly, contradiction } = checkTransactions(history, level);
    const isForbidden = at >= LEVELS.indexOf(forbiddenBy);
    expect({ level, outcome, anomaly }).toEqual({
      level,
      ...(isForbidden ? { outcome: 'violated', anomaly: name } : { outcome: 'holds' }),
    });
    expect(strongest).toBe(LEVELS[LEVELS.indexOf(forbiddenBy) - 1]);
    expect(contradiction).toHaveLength(isForbidden ? proof : 0);
  }
});

test('each anomaly has an example', () => {
  expect([...new Set(EXAMPLES.map(([name]) => name))].sort()).toEqual(
    Object.keys(ANOMALIES).sort(),
  );
});

test('the report names the transactions, their dependencies, and the level that allows the anomaly', () => {
  expect(
    checkTransactions(transactionsOf('ax1', 'rx1 ay1', 'ry ax2', 'rx12')).text,
  ).toMatchInlineSnapshot(`
    "4 transactions, not serializable. The strongest level that the history satisfies is snapshot isolation.
      Write skew (G2-item):
      T1  client 3: read y: [], append 2 to x
      T2  client 2: read x: [1], append 1 to y
      T1 did not see T2's append of 1 to y.
      T2 did not see T1's append of 2 to x.
      So each would have to come before the other.
      Snapshot isolation (REPEATABLE READ in PostgreSQL) allows this, but SERIALIZABLE does not."
  `);
  expect(
    checkTransactions(transactionsOf('ax1', 'rx'), 'strictly serializable').text,
  ).toMatchInlineSnapshot(`
    "2 transactions, not strictly serializable. The strongest level that the history satisfies is serializable.
      Stale read:
      T1  client 2: read x: []
      T2  client 1: append 1 to x
      T1 did not see T2's append of 1 to x.
      So T1 would have to come before T2, which ended before T1 began.
      SERIALIZABLE allows this if a transaction may read stale data, for example from a replica."
  `);
  expect(
    checkTransactions(transactionsOf('ax1', 'rx'), 'snapshot isolation').text,
  ).toMatchInlineSnapshot(
    `
    "2 transactions, valid under snapshot isolation. The strongest level that the history satisfies is serializable.
      Warning: 2 committed, but no two of those overlapped, so isolation was not tested. Run several clients, each with its own connection."
  `,
  );
});

test('a transaction without a response counts if its appends were read', () => {
  expect(checkTransactions(transactionsOf('ax1 ay1?', 'rx ry')).strongest).toBe(LEVELS.at(-1));
  expect(checkTransactions(transactionsOf('ax1 ay1?', 'rx1 ry1')).strongest).toBe(LEVELS.at(-1));
  expect(checkTransactions(transactionsOf('ax1 ay1?', 'rx1 ry')).anomaly).toBe('read skew');
});

test('without a completed read, the result is inconclusive', () => {
  expect(checkTransactions(transactionsOf('ax1', 'rx?')).outcome).toBe('inconclusive');
});

test('a transaction that only a final read saw may have committed after the others', () => {
  expect(checkTransactions(transactionsOf('ax1 ay1?', 'ry', 'rx.', 'ry1.')).strongest).toBe(
    LEVELS.at(-1),
  );
});

test('unread appends get the order that is consistent with the responses', () => {
  const unread = ['rz ay1', 'az1 ry', 'ry1 az3'];
  expect(checkTransactions(transactionsOf(...unread)).strongest).toBe('snapshot isolation');
  expect(checkTransactions(transactionsOf('rx az2 ay1', 'ry az3 ax1')).text).toMatchInlineSnapshot(`
    "2 transactions, not serializable. The strongest level that the history satisfies is read committed.
      Read skew (G-single):
      T1  client 2: read y: [], append 3 to z, append 1 to x
      T2  client 1: read x: [], append 2 to z, append 1 to y
      T1 did not see T2's append of 1 to y.
      T2 did not see T1's append of 1 to x.
      T2 and T1 both appended to z, so one must have ended before the other began.
      So each would have to come before the other.
      READ COMMITTED allows this, but snapshot isolation (REPEATABLE READ in PostgreSQL) does not."
  `);
});

test('many unread appends', () => {
  // In each pair, the one that ended last appended to z first.
  const pairs = Array.from({ length: 30 }, (_, at) => [`p${at}`, `q${at}`] as const);
  const history = pairs.flatMap(([one, other], at): readonly RecordedTransaction[] => {
    const [from, to] = [4 * at, 4 * at + 3];
    const append = (key: string, value: number) => ({ kind: 'append', key, value }) as const;
    return [
      {
        ...{ client: one, from: from + 1, to: from + 2, answers: [[1], undefined] },
        operations: [{ kind: 'read', key: one }, append('z', 2 * at)],
      },
      {
        ...{ client: other, from, to, answers: [undefined, undefined] },
        operations: [append(one, 1), append('z', 2 * at + 1)],
      },
    ];
  });
  expect(checkTransactions(history, 'snapshot isolation').outcome).toBe('holds');
});

test('a history that cannot be checked is rejected', () => {
  expect(() => checkTransactions(transactionsOf('ax1', 'ax1', 'rx1'))).toThrow(
    '1 is appended to x twice, by client 1 and client 2.',
  );
  expect(() => checkTransactions([], 'repeatable read' as never)).toThrow(
    'checkTransactions: level is "repeatable read"; it must be one of',
  );
  expect(() => checkTransactions([3] as never)).toThrow('history[0] is 3');
});
