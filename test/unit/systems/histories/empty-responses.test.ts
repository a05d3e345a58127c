import { Map } from 'immutable';
import { expect, test } from 'vitest';
import { keyValueMap, lock, register } from '../../../../checker/index.ts';
import { checkHistoryFile } from '../../../../checker/systems/histories/check-file.ts';
import { checkHistory } from '../../../../checker/systems/histories/check-history.ts';
import { checked, READ, write } from './checked-responses.ts';

const [CLAIM, FREE] = [{ kind: 'claim' }, { kind: 'free' }];

/** Set-if-absent, which answers 'ok' or null. */
const claims = {
  name: 'set if absent',
  initial: false,
  apply: (isTaken: unknown, { kind }: { readonly kind: string }) =>
    kind === 'claim' ? ([true, isTaken ? null : 'ok'] as const) : ([false, 'ok'] as const),
};

const outcome = async (...args: Parameters<typeof checked>) => (await checked(...args)).outcome;

test.each([
  ['ok', null, 'holds'],
  ['ok', undefined, 'holds'],
  [undefined, null, 'holds'],
  ['ok', 'ok', 'violated'],
  [null, null, 'violated'],
  [null, 'ok', 'violated'],
  [undefined, undefined, 'violated'],
])('two claims that return %s and %s: %s', async (first, second, expected) => {
  expect(await outcome(claims, [CLAIM, first], [CLAIM, second])).toBe(expected);
});

test('null stands for ok in the kinds of calls that never get null', async () => {
  expect(await outcome(claims, [CLAIM, null], [FREE, null], [CLAIM, null])).toBe('holds');
  expect(await outcome(claims, [CLAIM, 'ok'], [CLAIM, null], [FREE, null])).toBe('holds');
});

test('null is kept where other responses are ignored', async () => {
  const lenient = { ...claims, okIsAnything: true };
  expect(await outcome(lenient, [CLAIM, 'OK'], [CLAIM, null])).toBe('holds');
  expect(await outcome(lenient, [CLAIM, 'OK'], [CLAIM, 'OK'])).toBe('violated');
});

test('a null after more than 1,000 calls counts', async () => {
  const many = Array.from({ length: 1100 }, () => [FREE, 'ok'] as const);
  const end = [
    [CLAIM, 'ok'],
    [CLAIM, null],
  ] as const;
  expect(await outcome(claims, [CLAIM, 'ok'], ...many, ...end)).toBe('holds');
  expect(await outcome(claims, [CLAIM, null], ...many, ...end)).toBe('violated');
});

test('a null counts although the calls give none in the order of their invocation', () => {
  const history = [
    { client: 'ann', call: CLAIM, from: 0, to: 1, answer: 'ok' },
    { client: 'ann', call: FREE, from: 2, to: 5, answer: 'ok' },
    { client: 'bob', call: CLAIM, from: 3, to: 4, answer: null },
    { client: 'bob', call: CLAIM, from: 6, to: 7, answer: 'ok' },
  ];
  expect(checkHistory(history, claims).outcome).toBe('holds');
});

test('a file tells null from ok, and may log null for an acquired lock', () => {
  const file = (f: string, ...values: readonly unknown[]) =>
    values.flatMap((value) => [
      JSON.stringify({ process: 1, type: 'invoke', f }),
      JSON.stringify({ process: 1, type: 'ok', f, value }),
    ]);
  const ofClaims = (...values: readonly unknown[]) =>
    checkHistoryFile('log', file('claim', ...values), { object: claims }).outcome;
  expect([ofClaims('ok', null), ofClaims('ok', 'ok')]).toEqual(['holds', 'violated']);
  const module = { object: Object(lock()), call: () => ({ kind: 'acquire' }) };
  expect(checkHistoryFile('log', file('LOCK', null), module).outcome).toBe('holds');
});

test("a read counts although the initial state has the string 'ok'", async () => {
  const map = { ...keyValueMap(), initial: Map({ health: 'ok' }) };
  for (const [object, call] of [
    [register('ok'), READ],
    [map, { kind: 'get', key: 'health' }],
  ] as const) {
    expect(await outcome(object, [call, 'ok'])).toBe('holds');
    for (const wrong of ['down', null, undefined])
      expect(await outcome(object, [call, wrong])).toBe('violated');
  }
  expect(await outcome(register('ok'), [write('down'), 1], [READ, 'down'])).toBe('holds');
});

test('a nested undefined equals null in a response, but stays undefined in a call', async () => {
  for (const [written, read] of [
    [undefined, null],
    [null, undefined],
  ]) {
    const stored = [write({ notes: [written] }), 'ok'] as const;
    expect(await outcome(register(null), stored, [READ, { notes: [read] }])).toBe('holds');
    expect(await outcome(register(null), stored, [READ, { notes: [0] }])).toBe('violated');
  }
  const echo = { name: 'echo', initial: 0, apply: (_: 0, { value = 7 }) => [0, value] };
  expect(await outcome(echo, [write(undefined), 7])).toBe('holds');
});
