import { runInNewContext } from 'node:vm';
import fc from 'fast-check';
import * as I from 'immutable';
import { describe, expect, test } from 'vitest';
import { logOf, spec, vocabulary } from '../../../../checker/index.ts';
import { ValueMatcher } from '../../../../checker/systems/log/value-matcher.ts';
import '../../../../checker/commands/library/vitest.ts';

const { protocol, role, step, send } = vocabulary<{ kind: 'note' }, 'node'>();
const node = role<number>({
  initial: () => 0,
  actions: { go: (n) => step(n + 1, send('node', { kind: 'note' })) },
  on: { note: (n) => step(n) },
});
const model = protocol({ name: 'notes', roles: () => ({ node: { count: 1, role: node } }) });
const checked = spec(model, { about: 'a node that writes to itself', properties: [] });
const mappingOf = (state: unknown, message: unknown) =>
  logOf(model, checked, {
    state: { node: () => ({ field: state }) },
    message: () => ({ field: message }),
  });

const BIG = 2n ** 63n + 1n;

/** A value of the model, logged values that equal it, and logged values that do not. */
const VALUES: readonly (readonly [string, unknown, readonly unknown[], readonly unknown[]])[] = [
  [
    'a set',
    I.Set(['a', 'b']),
    [['a', 'b'], ['b', 'a'], new Set(['b', 'a']), I.Set(['b', 'a'])],
    [['a', 'a'], ['a'], ['a', 'b', 'b'], {}, new Set(['a', 'c'])],
  ],
  ['a native set', new Set([1, 2]), [[2, 1]], [[1, 1], [], {}]],
  ['the keys of a map', I.Map({ a: 1 }).keySeq(), [['a']], [[], ['b']]],
  ['a list', I.List([1, 2]), [[1, 2]], [[2, 1]]],
  [
    'a set in a map',
    I.Map({ k: I.Set([1, 5]) }),
    [{ k: [5, 1] }, new Map([['k', new Set([5, 1])]])],
    [{ k: [5, 5] }, new Map([['k', [7]]]), { k: [1, 5], other: [] }],
  ],
  ['a native map', new Map([[1, 'x']]), [{ 1: 'x' }], [{ 1: 'y' }, new Map([[2, 'x']])]],
  [
    'a date',
    new Date(5000),
    [new Date(5000), '1970-01-01T00:00:05.000Z', '1970-01-01T01:00:05+01:00', 5000],
    [new Date(9), runInNewContext('new Date(9)'), '1970-01-01T00:00:06Z', {}, 5],
  ],
  ['a bigint', 5n, [5, '5', 5n], [6, 6n, [5]]],
  [
    'nested bigints',
    [5n, BIG],
    [
      ['5', String(BIG)],
      [5, BIG],
    ],
    [
      [5, BIG + 1n],
      [5, Number(BIG)],
    ],
  ],
];

describe.each(VALUES)('%s is compared by value', (_, value, equal, different) => {
  const go = { process: 'node', act: 'go' };
  const sends = { field: value };
  test.each([
    [
      'a state',
      mappingOf(value, 0),
      (field: unknown) => [{ ...go, sends: { field: 0 }, after: { field } }],
    ],
    ['a sent message', mappingOf(0, value), (field: unknown) => [{ ...go, sends: { field } }]],
    [
      'a received message',
      mappingOf(0, value),
      (field: unknown) => [
        { ...go, sends },
        { process: 'node', receives: { field } },
      ],
    ],
  ])('in %s', (_, mapping, logWith) => {
    for (const field of equal) expect(logWith(field)).toBeARunOf(mapping);
    for (const field of different)
      expect(() => expect(logWith(field)).toBeARunOf(mapping)).toThrow('DIFFERS');
  });
});

test('a message in another spelling arrives only once', () => {
  const mapping = mappingOf(0, I.Set([1, 2]));
  const sent = { process: 'node', act: 'go', sends: { field: [2, 1] } };
  const received = { process: 'node', receives: { field: [2, 1] } };
  expect([sent, received, sent, received]).toBeARunOf(mapping);
  expect([sent, received, received]).not.toBeARunOf(mapping);
});

test('a message needs all its nested fields and keys, and its own fields may be text', () => {
  const mapping = mappingOf(0, { keys: I.Map({ x: 1 }), n: 1, none: undefined });
  const log = (field: unknown) => [{ process: 'node', act: 'go', sends: { field } }];
  expect(log({ keys: { x: 1 }, n: 1, none: null })).toBeARunOf(mapping);
  expect(log('{"keys":{"x":1},"n":1}')).toBeARunOf(mapping);
  expect(log({ keys: {}, n: 1 })).not.toBeARunOf(mapping);
  expect(log({ keys: { x: 1 } })).not.toBeARunOf(mapping);
});

test('a set matches if and only if some order of the logged elements does', () => {
  const permutations = <Item>(items: readonly Item[]): readonly (readonly Item[])[] =>
    items.length === 0
      ? [[]]
      : items.flatMap((first, at) =>
          permutations(items.toSpliced(at, 1)).map((rest) => [first, ...rest]),
        );
  const fields = { a: fc.nat(1), b: fc.nat(1) };
  const size = { minLength: 4, maxLength: 4 };
  const matcher = new ValueMatcher(new Map(), false);
  const outcomes = new Set<unknown>();
  fc.assert(
    fc.property(
      fc.array(fc.record(fields, { requiredKeys: [] }), size),
      fc.array(fc.record(fields), size),
      (logged, members) => {
        const expected = permutations(logged).some((order) => matcher.match(order, members));
        outcomes.add(expected);
        expect(matcher.match(logged, new Set(members))).toBe(expected);
      },
    ),
    { numRuns: 300 },
  );
  expect(outcomes.size).toBe(2);
});
