import { expect, test } from 'vitest';
import { register } from '../../../../checker/index.ts';
import { checkHistory } from '../../../../checker/systems/histories/check-history.ts';
import { recorder } from '../../../../checker/systems/histories/recorder.ts';
import { checkTransactions } from '../../../../checker/systems/transactions/check-transactions.ts';
import { warningsOf } from '../../../support/warnings.ts';
import '../../../../checker/commands/library/vitest.ts';

const object = register<unknown>(0);
const READ = { kind: 'read' } as const;
const write = { client: 'ann', call: { kind: 'write', value: 1 }, from: 1000, to: 1002 } as const;
const read = { client: 'ann', call: READ, from: 1002, to: 1004, answer: 0 } as const;

class Row {}

test.each([
  ['a response', READ, new Row(), 'read returned an instance of Row'],
  ['an operation', { kind: 'write', value: new Row() }, 1, 'operation contains an instance of Row'],
] as const)('the history repeats a caught error about %s', async (_, call, response, message) => {
  const calls = recorder(object, { isRefusal: () => true });
  await calls.call('ann', call, () => response).catch(() => {});
  await calls.call('ann', READ, () => 0);
  expect(() => calls.history).toThrow(message);
});

test('the history repeats a caught error about a busy client, but not a timeout', async () => {
  const calls = recorder(object);
  await calls.call('ann', READ, () => Promise.reject(new Error('timeout'))).catch(() => {});
  expect(calls.history).toHaveLength(1);
  await Promise.allSettled([1, 2].map(() => calls.call('ann', READ, () => 0)));
  expect(() => calls.history).toThrow('ann starts an operation before');
});

test.each([Number.NaN, '2024-01-01T00:00:00Z', null, 999])('the end time %s is rejected', (to) => {
  const expected = /history\[0\]\.to is .*; it must be a number that is at least its from \(1000\)/;
  expect(() => checkHistory([Object({ ...write, to }), read], object)).toThrow(expected);
  expect(() => checkTransactions([Object({ ...write, operations: [], to })])).toThrow(expected);
});

test('a start time that is NaN is rejected', () => {
  expect(() => checkHistory([{ ...read, from: Number.NaN }], object)).toThrow('from is NaN');
});

test('calls of one client that touch in time are named', async () => {
  const { outcome, text, unchecked } = checkHistory([write, read], object);
  expect(outcome).toBe('holds');
  expect(text).toMatchInlineSnapshot(`
    "linearizable, with 2 completed operations.
      The order of two operations of ann was not checked: "write 1" ends at time 1002, when "read" starts, so they count as concurrent. Use recorder, or a finer clock such as performance.now()."
  `);
  expect(await warningsOf(() => expect([write, read]).toBeLinearizable(object))).toEqual([
    `register: ${unchecked}`,
  ]);
});

test('calls of two clients may touch, and a call may take no time', async () => {
  const history = [write, { ...read, client: 'bob', to: 1002 }];
  expect(await warningsOf(() => expect(history).toBeLinearizable(object))).toEqual([]);
});
