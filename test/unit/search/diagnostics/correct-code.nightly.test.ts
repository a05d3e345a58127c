import { isDeepStrictEqual } from 'node:util';
import { List, Map, OrderedSet, Record, Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  behaviour,
  invariant,
  rulebook,
  type Spec,
  spec,
  system,
  value,
  vocabulary,
} from '../../../../checker/index.ts';
import { warningsOf } from '../../../../checker/search/engine/diagnostic.ts';

const WITHOUT_PROPERTIES = {
  about: '',
  properties: [],
  accept: { 'no-properties': 'only the model is examined' },
};

const warningsIn = async (one: Spec) => {
  const result = await check(one);
  expect(result.outcome).toBe('holds');
  return warningsOf(result).map(({ code, subject }) => `${code}: ${subject}`);
};

const { role, protocol, step, send } = vocabulary<{ readonly kind: 'go' }, 'node'>();

/** A state machine that changes a value once. */
const machine = <Data>(data: Data, change: (data: Data) => Data): Spec =>
  spec(
    system({
      name: 'machine',
      define: () =>
        behaviour(
          { data, isDone: false },
          { go: ({ data, isDone }) => !isDone && { data: change(data), isDone: true } },
        ),
    }),
    WITHOUT_PROPERTIES,
  );

/** A protocol whose handler changes a local state once. */
function handler<Data>(data: Data, change: (data: Data) => Data): Spec {
  const node = role<Data>({
    initial: ({ self }) => step(data, send(self, { kind: 'go' })),
    on: { go: (local) => step(change(local)) },
  });
  return spec(
    protocol({ name: 'handler', roles: () => ({ node: { count: 1, role: node } }) }),
    WITHOUT_PROPERTIES,
  );
}

interface Promised {
  readonly ballot: number;
  readonly accepted?: string;
}
const Ballot = Record({ ballot: 1 });
const Accepted = Record({ ballot: 2, accepted: 'x' });
const countAccepted = <Data extends { all: Set<Promised>; n: number }>(data: Data) => ({
  ...data,
  n: data.all.count(({ accepted }) => accepted !== undefined),
});
const sizeOf = (all: { size?: number; length?: number }) => all.size ?? all.length ?? 0;

type Make = typeof machine;

const CORRECT: { readonly [name: string]: (make: Make) => Spec } = {
  'passes an array to Immutable.js': (make) =>
    make(
      { seen: Set<string>(), log: List<string>(), batch: ['a', 'b'] },
      ({ seen, log, batch }) => ({
        seen: seen.union(batch).subtract(batch.slice(1)).merge(OrderedSet<string>().union(batch)),
        log: log.concat(batch),
        batch,
      }),
    ),
  'lets Immutable.js compare Sets, and Node.js compare anything': (make) =>
    make({ all: List([Set([1]), Set([2])]), n: 0 }, ({ all }) => ({
      all,
      n: all.sort().size + Number(isDeepStrictEqual(all.toArray(), [])),
    })),
  'reads before the start of an array': (make) =>
    make<readonly number[]>([], (log) => [(log[log.length - 1] ?? 0) + 1]),
  'asks for a size or a length': (make) => make([1], (log) => [...log, sizeOf(log)]),
  'reads an optional field of a value': (make) =>
    make({ all: Set<Promised>([value({ ballot: 1 })]), n: -1 }, countAccepted),
  'reads a field that only another Record has': (make) =>
    make({ all: Set<Promised>([Ballot(), Accepted()]), n: -1 }, countAccepted),
  'changes mutable collections': (make) =>
    make(Set([1]), (all) => {
      const native = new globalThis.Set<number>();
      native.add(2);
      const more = all.add(3);
      return more.withMutations((mutable) => {
        mutable.add(native.size + 3);
      });
    }),
  'computes an update that it does not need': (make) =>
    make(Set([1]), (all) => {
      const more = all.add(2);
      return all.isEmpty() ? more : all.clear();
    }),
  'writes a field only for traces': (make) =>
    make<{ held: boolean; reason?: string }>({ held: true }, (lock) => ({ ...lock, reason: 'x' })),
  'adds a field that resembles another, and may read it': (make) =>
    make<{ votes: number; voted?: boolean }>({ votes: 0 }, (node) =>
      node.votes > 0 && node.voted ? node : { ...node, voted: true },
    ),
  'adds a key that resembles another': (make) =>
    make<{ [key: string]: number }>({ 'tx-a': 1 }, (all) => ({ ...all, ['tx-'.concat('b')]: 1 })),
};

const Lock = Record({ held: true, grants: 0 });
const MISSPELT = { helt: false, grants: 1 };

const MISTAKES: { readonly [warning: string]: (make: Make) => Spec } = {
  'discarded-result: add': (make) =>
    make({ acks: Set<number>(), n: 0 }, (data) => {
      data.acks.add(1);
      return { ...data, n: 1 };
    }),
  'discarded-result: delete': (make) =>
    make(Map({ a: 1 }), (all) => {
      if (all.has('a')) all.delete('a');
      return all.set('a', 2);
    }),
  'discarded-result: push': (make) =>
    make(0, (n) => {
      const log = List<number>();
      // biome-ignore lint/suspicious/useIterableCallbackReturn: this is the mistake
      [1, 2].forEach((one) => log.push(one));
      return n + log.size + 1;
    }),
  'discarded-result: set': (make) =>
    make(Lock(), (lock) => {
      lock.set('held', false);
      return lock.set('grants', 1);
    }),
  'misspelt-field: helt': (make) => make({ held: true }, (lock) => ({ ...lock, helt: false })),
  'misspelt-field: onwer': (make) =>
    make(Map({ a: value({ owner: 1 }) }), (all) =>
      all.update('a', (lock) => value({ ...lock, onwer: 2 })),
    ),
  'misspelt-field: helt ': (make) => make(Lock(), (lock) => lock.merge(MISSPELT)),
  'unknown-field: acepted': (make) =>
    make(value<{ accepted: number; acepted?: number }>({ accepted: 1 }), (one) =>
      value({ accepted: one.acepted ?? 2 }),
    ),
};

describe.each([
  ['go', machine],
  ['node go', handler],
])('the function "%s"', (name, make) => {
  test.each(Object.entries(CORRECT))('is accepted if it %s', async (_, specOf) => {
    expect(await warningsIn(specOf(make))).toEqual([]);
  });

  test.each(Object.entries(MISTAKES))('gets the warning %s', async (warning, specOf) => {
    expect(await warningsIn(specOf(make))).toEqual([`${warning.trim()} in ${name}`]);
  });
});

test('the size of an array is rejected, although its length is read later', async () => {
  const data: { log: readonly number[] & { size?: number }; n: number } = { log: [1], n: 1 };
  const one = machine(data, ({ log }) => ({ log, n: log.size ?? 0 }));
  await expect(check(one)).rejects.toThrow('"size" of an array');
});

test('a constant rule is tested if a variant replaces it', async () => {
  const rules = rulebook({ next: (n: number) => Math.max(n, 1), other: (n: number) => n < 2 });
  const model = system({
    name: 'epochs',
    rules,
    define: () => behaviour({ n: 0 }, { abort: ({ n }) => rules.other(n) && { n: rules.next(n) } }),
  });
  const one = spec(model, {
    about: '',
    properties: [invariant('small', ({ n }) => n < 2)],
    variants: { jumps: { set: { next: 2 }, violates: 'small' } },
  });
  expect(await warningsIn(one)).toEqual(['constant-rule: other']);
});
