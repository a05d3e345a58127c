import { is, Map } from 'immutable';
import { expect, test } from 'vitest';
import { behaviour, forEach, invariant, spec, system } from '../../../../../checker/index.ts';
import { searchSpec } from '../../search-spec.ts';

type Counts = Map<string, number>;

const OPERATIONS: Record<string, (counts: Counts, other: Counts) => Counts | false> = {
  every: (counts, other) => counts.every((count, key) => count >= other.get(key, 1)) && counts,
  some: (counts) => counts.delete('a').some((count, _, all) => count === all.size) && counts,
  map: (counts, other) => other.set('c', 0).map((count, key) => count ^ counts.get(key, 0)),
  'map without a change': (counts) => counts.map((count) => count * 0) === counts && counts,
  merge: (counts, other) => other.mergeWith((a, b) => Math.max(a, b), counts),
  filter: (counts) => counts.filter((count) => count > 0),
  equals: (counts, other) => !is(counts, other) && !Map({ a: 1, b: 1 }).equals(counts) && counts,
  withMutations: (counts) => counts.withMutations((all) => all.set('c', 1).delete('b')),
  toObject: (counts) => Map(Object.entries(counts.toObject())),
  clear: (_, other) => other.clear(),
};

test.each(Object.entries(OPERATIONS))(
  '%s on a Map that is split from the start reaches the states of the reference engine',
  async (_, operation) => {
    const zeros: Counts = Map(['a', 'b'].map((key) => [key, 0]));
    const model = system({
      name: 'maps',
      define: () =>
        behaviour(
          { counts: zeros, other: zeros },
          {
            flip: forEach(['a', 'b'], ({ counts }, key) => ({
              counts: counts.update(key, 0, (count) => 1 - count),
            })),
            apply({ counts, other }) {
              const next = operation(counts, other);
              return next && { other: next };
            },
          },
        ),
    });
    const statesOf = async (engine: 'auto' | 'reference') => {
      const seen = new Set<string>();
      const maps = spec(model, {
        about: 'operations on Maps',
        properties: [
          invariant(
            'is recorded',
            ({ counts, other }) => seen.add(`${[...counts].sort()} ${[...other].sort()}`).size > 0,
          ),
        ],
      });
      const { states, transitions } = await searchSpec(maps, { engine });
      return { seen, states, transitions };
    };
    expect(await statesOf('auto')).toEqual(await statesOf('reference'));
  },
);

test('an action that depends on the order of a Map that it has changed is rejected for that reason', async () => {
  const model = system({
    name: 'balancer',
    define: () =>
      behaviour(
        { load: Map<string, number>({ a: 0, b: 0, c: 0 }), first: '' },
        {
          assign({ load }) {
            const next = load.set('a', 1);
            return { load: next, first: next.keySeq().first('') };
          },
        },
      ),
  });
  const balancer = spec(model, {
    about: 'a balancer',
    properties: [invariant('no overload', ({ load }) => load.every((jobs) => jobs <= 1))],
  });
  await expect(searchSpec(balancer, { engine: 'auto' })).rejects.toThrow('different orders');
});
