import { expect, test } from 'vitest';
import { diff, formatDiff, Mask } from '../../../../checker/async/reexecution/search/final-data.ts';
import type { Json } from '../../../../checker/language/values/canonical.ts';

/** What is generated in an execution, in its repetition, and in one of the next hour. */
const RUNS = [
  ['2030-05-06T10:59:48.123Z', '0190a6e2-1f3c-7a41-8b2d-123456789012', 'V1StGXR8Z5jdHi6B'],
  ['2030-05-06T10:59:49.126Z', '0190a6e2-2327-7c55-9e01-aa3456789b12', 'x4TnQ0pLw9ZkA2cd'],
  ['2030-05-06T11:00:07.000Z', '0190a6e3-0001-7fff-a000-00ab00000000', '-a/2+Q_pL.9Zk%2B'],
].map(([iso = '', uuid = '', token = '']) => ({ iso, uuid, token, date: new Date(iso) }));

type Run = (typeof RUNS)[number];

/** Whether a later execution with this count matches a serial one with the count 2. */
function matches(valueOf: (count: number, run: Run) => Json, count: number): boolean {
  const [first = {}, repeated = {}, later = {}] = RUNS.map((run, index) => ({
    value: valueOf(index < 2 ? 2 : count, run),
  }));
  const mask = new Mask([]);
  mask.learn(first, repeated);
  return diff(mask.apply(later), mask.apply(first)).length === 0;
}

test.each<[string, (count: number, run: Run) => Json]>([
  ['JSON', (count, { date }) => JSON.stringify({ count, date })],
  ['a JSON array', (count, { date, token }) => JSON.stringify([+date, count, token])],
  ['JSON in JSON', (count, run) => JSON.stringify({ body: JSON.stringify({ ...run, count }) })],
  ['a long number in JSON', (count, { date }) => `{"n":1234567890123456789${count},"at":${+date}}`],
  ['malformed JSON', (count, { iso }) => `[${iso}] ${count} items`],
  ['a sentence', (count, { date }) => `${count} visits until ${date.toUTCString()}`],
  ['fields between colons', (count, { iso, token }) => `${token}:${count}:${iso}`],
  ['fields between hyphens', (count, { date, uuid }) => `${uuid}-${count}-${+date}`],
  ['a query string', (count, { token }) => `token=${token}&count=${count}`],
  ['a file name', (count, { iso }) => `${count} ${iso.replaceAll(':', '-')}.log`],
  ['a set', (count, { token }) => ({ '#set': [`${token} ${count}`, 'W 7'].sort() })],
])('in %s, only the generated parts are masked', (_, valueOf) => {
  expect([matches(valueOf, 2), matches(valueOf, 1)]).toEqual([true, false]);
});

test('binary data, and text whose number of words varies, are masked as a whole', () => {
  expect(matches((_, { iso }) => `\ufffdcb${iso.replaceAll(':', '\n')}`, 2)).toBe(true);
  expect(matches((_, run) => 'word '.repeat(1 + RUNS.indexOf(run)), 2)).toBe(true);
});

test('JSON has no order of keys, but its arrays have one, and it is not the object that it encodes', () => {
  const mask = new Mask([]);
  const compare = (actual: Json, serial: Json) =>
    formatDiff(diff(mask.apply({ value: actual }), mask.apply({ value: serial })));
  expect(compare('{"a":1,"b":2}', '{"b":2,"a":1}')).toBe('');
  expect(compare('[{"a":1},{"a":2}]', '[{"a":2},{"a":1}]')).toBe(
    'value has [{a 1}, {a 2}] instead of [{a 2}, {a 1}]',
  );
  expect(compare(['{"a":1}', '{"a":2}'], ['{"a":2}', '{"a":1}'])).not.toBe('');
  expect(compare('{"a":1}', { a: 1 })).not.toBe('');
});
