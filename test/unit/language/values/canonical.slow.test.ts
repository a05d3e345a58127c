import { isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
import { is, List, Map, OrderedMap, OrderedSet, Seq, Set, Stack } from 'immutable';
import { describe, expect, test } from 'vitest';
import { ModelError } from '../../../../checker/language/errors.ts';
import { canonicalJson, stringifyJson } from '../../../../checker/language/values/canonical.ts';
import { canonicalKey } from '../../../../checker/language/values/canonical-key.ts';
import { toStateValue } from '../../../../checker/language/values/state-value.ts';
import { collections, ids, Pair, plain } from '../../../oracles/reference/random-values.ts';
import { runs } from '../../../support/samples.ts';

/** The same value, with every map and set in it filled in the opposite order. */
function refilled(value: unknown): unknown {
  if (value instanceof Pair)
    return Pair({ left: refilled(value.left), right: refilled(value.right) });
  if (List.isList(value)) return value.map(refilled);
  if (OrderedMap.isOrderedMap(value) || OrderedSet.isOrderedSet(value)) return value;
  if (Map.isMap(value))
    return Map(
      value
        .toArray()
        .reverse()
        .map(([key, item]): [unknown, unknown] => [refilled(key), refilled(item)]),
    );
  if (Set.isSet(value)) return Set(value.toArray().reverse().map(refilled));
  return value;
}

describe('equal values have equal keys, and different ones different keys', () => {
  test('collections, as Immutable.js compares them', () => {
    fc.assert(
      fc.property(collections, collections, (one, other) => {
        expect(canonicalKey(one) === canonicalKey(other)).toBe(is(one, other));
      }),
      { numRuns: runs(1000) },
    );
  });

  test('plain data, field by field', () => {
    fc.assert(
      fc.property(plain, plain, (one, other) => {
        expect(canonicalKey(one) === canonicalKey(other)).toBe(isDeepStrictEqual(one, other));
      }),
      { numRuns: runs(1000) },
    );
  });

  test('independent of the order in which maps and sets were filled', () => {
    fc.assert(
      fc.property(collections, (value) => {
        expect(canonicalKey(refilled(value))).toBe(canonicalKey(value));
      }),
      { numRuns: runs(500) },
    );
  });

  test('also in large maps and sets, and after deletions', () => {
    fc.assert(
      fc.property(
        fc.uniqueArray(fc.integer(), { minLength: 1, maxLength: 100 }),
        fc.infiniteStream(fc.nat()),
        (keys, numbers) => {
          const order = keys.map((key) => [numbers.next().value, key] as const);
          const shuffled = order.toSorted(([a], [b]) => a - b).map(([, key]) => key);
          const extra = shuffled.map((key) => key + 0.5);
          const viaMore = Set([...extra, ...shuffled]).subtract(extra);
          expect(canonicalKey(viaMore)).toBe(canonicalKey(Set(keys)));
          const map = Map(shuffled.map((key) => [key, String(key)]));
          expect(canonicalKey(map)).toBe(canonicalKey(Map(keys.map((key) => [key, String(key)]))));
        },
      ),
    );
  });

  test('values of different types that look the same', () => {
    const alike = [
      [1],
      List([1]),
      Set([1]),
      OrderedSet([1]),
      Stack([1]),
      { 0: 1 },
      Map([[0, 1]]),
      OrderedMap([[0, 1]]),
      Map([['0', 1]]),
      '[1]',
      '{"#array":[1]}',
      Pair({ left: 1 }),
      { left: 1, right: undefined },
      { left: 1 },
      0,
      '0',
      '-0',
      0n,
      ids[0],
      'server-1',
      null,
      undefined,
      'undefined',
    ];
    expect(new globalThis.Set(alike.map(canonicalKey)).size).toBe(alike.length);
  });
});

test('fields with any name give different keys, also beside values that need `exactJson`', () => {
  const withProto = (value: number, beside: number) =>
    Object.fromEntries([
      ['__proto__', value],
      ['beside', beside],
    ]);
  const all = [1, Number.NaN].flatMap((beside) => [
    withProto(1, beside),
    withProto(2, beside),
    { beside },
  ]);
  expect(new globalThis.Set(all.map(canonicalKey)).size).toBe(all.length);
  expect(new globalThis.Set(all.map((one) => stringifyJson(canonicalJson(one)))).size).toBe(
    all.length,
  );
});

test('the form of a state is readable plain data', () => {
  const state = {
    votes: Set(ids),
    log: List([{ term: 1 }]),
    next: Map([
      [ids[1], 2],
      [ids[0], -0],
    ]),
    pair: Pair({ left: [1n] }),
  };
  expect(canonicalJson(state)).toMatchInlineSnapshot(`
    {
      "log": [
        {
          "term": 1,
        },
      ],
      "next": {
        "#map": [
          [
            {
              "#id": "server-1",
            },
            0,
          ],
          [
            {
              "#id": "server-2",
            },
            2,
          ],
        ],
      },
      "pair": {
        "#record": "Pair",
        "left": {
          "#array": [
            {
              "#bigint": "1",
            },
          ],
        },
        "right": {
          "#undefined": true,
        },
      },
      "votes": {
        "#set": [
          {
            "#id": "server-1",
          },
          {
            "#id": "server-2",
          },
          {
            "#id": "server-3",
          },
        ],
      },
    }
  `);
  expect(canonicalKey(state)).toMatchInlineSnapshot(
    `"{"log":[{"term":1}],"next":{"#map":[[{"#id":"server-1"},0],[{"#id":"server-2"},2]]},"pair":{"#record":"Pair","left":{"#array":[{"#bigint":"1"}]},"right":{"#undefined":true}},"votes":{"#set":[{"#id":"server-1"},{"#id":"server-2"},{"#id":"server-3"}]}}"`,
  );
});

class Counter {
  readonly count = 0;
}

const circular: { self?: unknown } = {};
circular.self = { again: [circular] };

describe('non-data is rejected, with its path', () => {
  const keyOfBad = (bad: unknown) => () => canonicalKey({ log: List([{ entry: bad }]) });

  test.each([
    ['a function', () => 1],
    ['a symbol', Symbol('x')],
    ['an instance of Map', new globalThis.Map()],
    ['an instance of Set', new globalThis.Set()],
    ['an instance of Date', new Date(0)],
    ['an instance of Counter', new Counter()],
    ['an instance of RegExp', /x/],
    ['an instance of Promise', Promise.resolve()],
    ['an instance of Uint8Array', new Uint8Array(1)],
    ['a lazy sequence', Seq([1, 2])],
  ])('%s', (what, bad) => {
    expect(keyOfBad(bad)).toThrow(ModelError);
    expect(keyOfBad(bad)).toThrow(`The state or message at .log[0].entry is ${what}.`);
  });

  test('a value that contains itself', () => {
    expect(() => canonicalKey(circular)).toThrow(ModelError);
    expect(() => canonicalKey(circular)).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: The state or message at .self.again[0].self.again[0].self.again[ is circular, or nested more than 500 levels deep. Keep linked items in a List or a Map, and refer to them by index or key.]`,
    );
  });

  test('but a field that looks like a tag is escaped', () => {
    expect(canonicalKey({ a: { '#id': 'server-1' } })).toBe('{"a":{"##id":"server-1"}}');
  });

  test('in a map, in a key of a map, in a set, in a record, and at the top', () => {
    const bad = () => 1;
    expect(() => canonicalKey(Map([['x', bad]]))).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: The state or message at {x} is a function. Use Immutable.js collections, plain data and process ids.]`,
    );
    expect(() => canonicalKey(Map([[bad, 'x']]))).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: The state or message at  key is a function. Use Immutable.js collections, plain data and process ids.]`,
    );
    expect(() => canonicalKey(Set([bad]))).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: The state or message at {} is a function. Use Immutable.js collections, plain data and process ids.]`,
    );
    expect(() => canonicalKey(Pair({ left: bad }))).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: The state or message at .left is a function. Use Immutable.js collections, plain data and process ids.]`,
    );
    expect(() => canonicalKey(bad)).toThrowErrorMatchingInlineSnapshot(
      `[ModelError: A state or message is a function. Use Immutable.js collections, plain data and process ids.]`,
    );
  });
});

test('the key of a value is the JSON of its canonical form, also if the keys of its parts are cached', () => {
  fc.assert(
    fc.property(fc.oneof(collections, plain), fc.oneof(collections, plain), (one, other) => {
      const pair = Pair({ left: one, right: other });
      const text = (value: unknown) => stringifyJson(canonicalJson(value));
      expect(canonicalKey(pair)).toBe(text(pair));
      toStateValue(one);
      expect(canonicalKey(one)).toBe(text(one));
      expect(canonicalKey(pair)).toBe(text(pair));
      expect(canonicalKey(List([one, pair]))).toBe(text(List([one, pair])));
    }),
  );
});
