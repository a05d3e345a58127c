import { expect, test } from 'vitest';
import { register } from '../../../../checker/index.ts';
import { checkHistoryFile } from '../../../../checker/systems/histories/check-file.ts';
import type { HistoryModule } from '../../../../checker/systems/histories/read-history.ts';
import { checkTransactionFile } from '../../../../checker/systems/transactions/read-transactions.ts';

const module: unknown = { object: register(0) };

/** An operation with its value, and the times of its two lines. */
type Operation = readonly [process: string, f: string, value: unknown, from: unknown, to: unknown];

const linesOf = (operations: readonly Operation[]) => [
  ...operations.flatMap(([process, f, value, from, to]) => [
    JSON.stringify({ process, type: 'invoke', f, value, time: from }),
    JSON.stringify({ process, type: 'ok', f, value, time: to }),
  ]),
  '',
];

const check = (...operations: readonly Operation[]) =>
  checkHistoryFile('one.log', linesOf(operations), module as HistoryModule);

test.each<readonly [string, (second: number) => unknown]>([
  ['numbers', (second) => 1000 * second],
  ['nanoseconds in strings', (second) => `176000000${second}000000000`],
  ['dates', (second) => `2026-01-01T10:00:0${second}Z`],
  ['dates that differ by microseconds', (second) => `2026-01-01T10:00:00.00000${second}+01:00`],
  ['dates that differ by nanoseconds', (tick) => `2026-01-01T10:00:00.00000000${tick}Z`],
  ['dates with a decimal comma', (tick) => `2026-01-01 10:00:03,12${tick}`],
  ['dates with the name of a zone', (second) => `2026-01-01T10:00:0${second}+01:00[Europe/Paris]`],
  ['nanoseconds that a double would round', (tick) => `176000000000000000${tick}`],
  ['pairs of seconds and nanoseconds', (tick) => [100, tick]],
  ['times of day', (second) => `10:00:0${second}.000`],
])('concatenated logs that hide a stale read are rejected: %s', (_, time) => {
  expect(() =>
    check(['reader', 'read', 0, time(5), time(6)], ['writer', 'write', 1, time(1), time(2)]),
  ).toThrow(
    'one.log:3 has an earlier time than the entry before it, and the verdict depends on the order: holds by line, but violated by time.\n' +
      'If all times come from one clock, sort the entries by time. If the lines were logged in one place as the events happened, remove the time field.',
  );
});

test('concatenated logs of a correct system are rejected, and not called violated', () => {
  const rejection = 'violated by line, but holds by time';
  expect(() => check(['a', 'read', 1, 5, 6], ['b', 'write', 1, 1, 2])).toThrow(rejection);
  // With a coarse clock, the write may have begun before the read ended.
  expect(() =>
    check(['a', 'read', 1, 1, 2], ['b', 'write', 1, 2, 3], ['c', 'read', 0, 0, 0]),
  ).toThrow(rejection);
});

test('operations of one process keep their order if their times are equal', () => {
  expect(() =>
    check(
      ['a', 'write', 1, 1, 1],
      ['a', 'write', 2, 1, 1],
      ['b', 'write', 1, 0, 0],
      ['c', 'read', 1, 5, 6],
    ),
  ).toThrow('holds by line, but violated by time');
});

test.each([
  [1, 'holds'],
  [7, 'violated'],
])('times that do not affect the verdict get a note: read %d', (value, outcome) => {
  expect(check(['a', 'write', 1, undefined, 11], ['b', 'read', value, 10, 12])).toMatchObject({
    outcome,
    text: expect.stringContaining(
      'The time goes backwards in line 3, but the verdict is the same in the order of the times.',
    ),
  });
});

test('times that agree with the lines get no note, and unreadable ones are rejected', () => {
  expect(check(['a', 'write', 1, 0, 0], ['b', 'read', 1, undefined, 1]).text).toBe(
    'linearizable, with 2 completed operations.',
  );
  expect(() => check(['a', 'write', 1, 0, 'noon'])).toThrow(
    ':2 has the time "noon", which Holds cannot compare with the order of the lines.',
  );
});

test('the times of transactions matter only to a level that depends on them', () => {
  const lines = linesOf([
    ['a', 'txn', [['r', 'x', []]], 5, 6],
    ['b', 'txn', [['append', 'x', 1]], 1, 2],
    ['b', 'txn', [['r', 'x', [1]]], 7, 8],
  ]);
  expect(checkTransactionFile('one.log', lines, 'serializable').outcome).toBe('holds');
  expect(() => checkTransactionFile('one.log', lines, 'strictly serializable')).toThrow(
    'holds by line, but violated by time',
  );
});
