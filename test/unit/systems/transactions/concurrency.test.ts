import { expect, onTestFinished, test, vi } from 'vitest';
import '../../../../checker/commands/library/vitest.ts';
import { checkTransactions } from '../../../../checker/systems/transactions/check-transactions.ts';
import { transactionsOf } from './notation.ts';

/** Seven transactions in a row, one of which lasts until the sixth begins. */
const withLong = (long: number) =>
  transactionsOf('ax1', 'ay1!', 'az1', 'ay2?', 'rz1', 'rx1', 'rx1.').map((transaction, index) =>
    index === long ? { ...transaction, to: 9.5 } : transaction,
  );

test('a pass counts the transactions that committed and overlapped', () => {
  const result = checkTransactions(withLong(0));
  expect(result.outcome).toBe('holds');
  expect(result.text).toContain('4 committed, and 3 of those overlapped with another.');
});

test('a pass warns if only an aborted transaction overlapped with others', () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  expect(withLong(0)).toBeSerializable();
  expect(withLong(1)).toBeSerializable();
  expect(warn.mock.calls).toEqual([[expect.stringContaining('4 committed, but no two')]]);
});
