import { expect, test } from 'vitest';
import { range } from '../../../../checker/language/collections.ts';
import { strongestLevel } from '../../../../checker/systems/transactions/strongest-level.ts';
import type { RecordedTransaction } from '../../../../checker/systems/transactions/transaction.ts';
import { transactionsOf } from './notation.ts';

/** Pairs of appends that nobody reads, and whose transactions complete in the opposite order to that in which they committed. */
const retiredLists = (pairs: number): readonly RecordedTransaction[] =>
  range(0, pairs).flatMap((pair) =>
    transactionsOf('ry1 ax2*', 'ax1 ay1*').map(({ operations, to = 0, ...transaction }) => ({
      ...transaction,
      operations: operations.map((operation) => ({ ...operation, key: operation.key + pair })),
      to: to + 4 * pair,
    })),
  );

/** The level of a history, and how often the check has visited each transaction. */
function visit(history: readonly RecordedTransaction[]) {
  let visits = 0;
  const watched = history.map(({ answers, ...transaction }) => ({
    ...transaction,
    get answers() {
      visits++;
      return answers ?? [];
    },
  }));
  return { level: strongestLevel(watched).strongest, visits: visits / history.length };
}

test.each([
  ['strictly serializable', []],
  ['snapshot isolation', transactionsOf('ru av1', 'rv au1')],
])('the work for each transaction does not grow with the unread appends: %s', (level, skew) => {
  const [short, long] = [20, 200].map((pairs) => visit([...retiredLists(pairs), ...skew]));
  expect([short?.level, long?.level]).toEqual([level, level]);
  expect(long?.visits).toBeLessThan(1.5 * Number(short?.visits));
});
