import { types } from 'node:util';
import { Map } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  forEach,
  invariant,
  type ProcessId,
  processes,
  spec,
  system,
} from '../../../../../checker/index.ts';
import type { SearchOptions } from '../../../../../checker/search/engine/result.ts';
import { withSizeLimits } from '../../../../oracles/reference/size-limits.ts';
import { searchSpec } from '../../search-spec.ts';

interface State {
  readonly counts: Map<ProcessId, number>;
  readonly store: { readonly files: Map<string, number>; readonly writes: number };
}

const workers = processes('worker', 2);

const model = system({
  name: 'workers',
  define: () =>
    behaviour<State>(
      { counts: Map(workers.map((id) => [id, 0])), store: { files: Map([['0', 0]]), writes: 0 } },
      {
        count: forEach(
          workers,
          ({ counts }: State, id) =>
            counts.get(id, 0) < 4 && { counts: counts.set(id, counts.get(id, 0) + 1) },
        ),
        write: ({ store: { files, writes } }) =>
          writes < 6 && {
            store: { files: files.set(String(writes >> 1), writes), writes: writes + 1 },
          },
      },
      { symmetric: [workers] },
    ),
});

const textOf = ({ counts, store: { files, writes } }: State): string =>
  `${[...counts.values()].sort()} ${[...files].sort()} ${writes}`;

/** Checks an invariant that reads the whole state. Equal hashes are frequent in the cache of collections. */
const check = (holds: (state: State) => boolean, options: Partial<SearchOptions> = {}) =>
  withSizeLimits({ minMisses: 4, testsBeforeDirectCalls: 0, decodedCollections: 2 }, () =>
    searchSpec(
      spec(model, {
        about: 'an invariant that no memo table helps',
        properties: [invariant('whole', (state) => textOf(state) !== '' && holds(state))],
      }),
      { engine: 'plain', ...options },
    ),
  );

test('an invariant that reads everything gets plain states, and sees those of the reference engine', async () => {
  const seen = { plain: new Set<string>(), reference: new Set<string>() };
  let plainStates = 0;
  for (const engine of ['plain', 'reference'] as const)
    await check(
      (state) => {
        if (engine === 'plain' && !types.isProxy(state)) plainStates++;
        return seen[engine].add(textOf(state)).size > 0;
      },
      { engine, purpose: 'proof of reduction' },
    );
  expect(seen.plain).toEqual(seen.reference);
  // The others are the initial state, and six trials of the memo table.
  expect(plainStates).toBe(175 - 1 - 6 * 4);
});

test.each([false, true])(
  'its violation in the last state is found (symmetry: %s)',
  async (symmetry) => {
    const { properties } = await check((state) => textOf(state) !== '4,4 0,1,1,3,2,5 6', {
      symmetry,
    });
    expect(properties[0]?.path?.steps).toHaveLength(14);
  },
);

test.each(workers)('a late asymmetry in favour of %s is rejected', async (id) => {
  const holds = (state: State) =>
    textOf(state) !== '3,4 0,1,1,3,2,5 6' || state.counts.get(id) === 4;
  await expect(check(holds, { symmetry: true })).rejects.toThrow(/property "whole" treats/);
});

test('a late dependence on the order of keys is rejected', async () => {
  const holds = ({ store }: State) => store.writes < 6 || store.files.keySeq().first() === '0';
  await expect(check(holds)).rejects.toThrow(/property "whole".*different results/);
});
