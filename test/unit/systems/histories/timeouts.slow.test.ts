import { expect, test } from 'vitest';
import { register } from '../../../../checker/index.ts';
import { range } from '../../../../checker/language/collections.ts';
import { checkHistory } from '../../../../checker/systems/histories/check-history.ts';
import type { RecordedCall } from '../../../../checker/systems/histories/recorded-call.ts';

type Entry = RecordedCall<{ kind: 'read' } | { kind: 'write'; value: number }>;

/** A paused server lets 20 writes and 50 reads time out. Then 400 writes are each read back, and a last read returns `last`. */
const afterPause = (last: number): readonly Entry[] => [
  ...range(0, 70).map(
    (from): Entry => ({
      client: `timed out ${from}`,
      call: from < 20 ? { kind: 'write', value: from + 1 } : { kind: 'read' },
      from,
    }),
  ),
  ...range(100, 500).flatMap((value): Entry[] => [
    {
      client: 'ann',
      call: { kind: 'write', value },
      from: 4 * value,
      to: 4 * value + 1,
      answer: 'ok',
    },
    {
      client: 'ann',
      call: { kind: 'read' },
      from: 4 * value + 2,
      to: 4 * value + 3,
      answer: value,
    },
  ]),
  { client: 'bob', call: { kind: 'read' }, from: 3000, to: 3001, answer: last },
];

test.each([
  ['the latest value', 499, 'holds'],
  ['the value of a write that timed out', 7, 'holds'],
  ['a stale value', 498, 'violated'],
])('a history with 70 timeouts is decided if it ends by reading %s', (_, last, outcome) => {
  const result = checkHistory(afterPause(last), register(0), { limits: { states: 5000 } });
  expect(result.outcome).toBe(outcome);
  expect(result.contradiction.length).toBeLessThan(5);
});
