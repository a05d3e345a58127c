import { expect, test } from 'vitest';
import { bankTransfer } from '../../models/bank-transfer.ts';
import { processOf } from './processes.ts';

test.each([
  { name: 'bankA', before: 1000, after: 900 },
  { name: 'bankB', before: 500, after: 600 },
])('$name changes the balance when the transfer is committed, and once', (bank) => {
  const { initial, receive } = processOf(bankTransfer, bank.name);
  expect(initial).toEqual({ standing: 'working', balance: bank.before });
  const told = (before: unknown, kind: string) =>
    receive(before, { kind }, 'coordinator').map(({ next }) => next)[0];
  const prepared = told(initial, 'prepare');
  expect(prepared).toEqual({ standing: 'prepared', balance: bank.before });
  expect(told(prepared, 'abort')).toEqual({ standing: 'aborted', balance: bank.before });
  const committed = told(prepared, 'commit');
  expect(committed).toEqual({ standing: 'committed', balance: bank.after });
  expect(told(committed, 'commit')).toEqual(committed);
});
