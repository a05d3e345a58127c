import { Record, Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  forEach,
  invariant,
  rulebook,
  spec,
  system,
} from '../../../../../checker/index.ts';
import type { Action } from '../../../../../checker/language/model/system.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';

interface State {
  readonly set: Set<unknown>;
  readonly n: number;
}

const [A, B] = [Record({ n: 0 }, 'A'), Record({ n: 0 }, 'B')];
const rules = rulebook({ grown: (set: Set<unknown>, n: number) => ({ set: set.add(n) }) });

const CASES: {
  readonly [name: string]: readonly [Set<unknown>, { readonly [name: string]: Action<State> }];
} = {
  'an added Record equals a known one of another class': [
    Set([A()]),
    {
      clear: () => ({ set: Set() }),
      put: ({ set }) => set.isEmpty() && { n: set.add(B()).count((one) => one instanceof B) },
    },
  ],
  'an added member gets its slot after its step was taken': [
    Set(),
    {
      pick: ({ set, n }) =>
        n === 0 &&
        set
          .union([3, 2])
          .toArray()
          .map((one) => ({ n: Number(one) })),
      put: ({ set, n }) => n === 3 && { set: set.add(2), n: 1 },
    },
  ],
  'a string is one member for union': [
    Set(['x']),
    { put: ({ set }) => ({ set: set.union('ab') }), count: ({ set }) => ({ n: set.size - 1 }) },
  ],
  'two traversals have the same order': [
    Set([0, 1, 2]),
    {
      compare: ({ set }) => {
        const all = set.toArray();
        return {
          n: Number(`${all.filter((one, _) => one !== 0)}` === `${all.filter((one) => one !== 0)}`),
        };
      },
    },
  ],
  'a rule returns the collection': [
    Set(),
    {
      put: forEach([0, 1], ({ set }: State, n) => rules.grown(set, n)),
      last: ({ set }) => set.size === 2 && { n: 1 },
    },
  ],
};

test.each(Object.entries(CASES))('splitting changes nothing if %s', async (_, [set, actions]) => {
  const model = system({
    name: 'case',
    rules,
    define: () => behaviour<State>({ set, n: 0 }, actions),
  });
  const configuration = configure(
    spec(model, { about: '', properties: [invariant('n is not 1', ({ n }) => n !== 1)] }),
  );
  const found = async (engine: 'plain' | 'reference') => {
    const result = await checkConfiguration(
      configuration,
      searching('bfs', { engine, keepGoing: true }),
    );
    const results = result.rules?.['grown']?.['put']?.results.map((one) => JSON.stringify(one));
    const { outcome, states, transitions, properties } = result;
    return {
      outcome,
      states,
      transitions,
      steps: properties[0]?.path?.steps.length,
      results: results?.sort(),
    };
  };
  expect(await found('plain')).toEqual({ ...(await found('reference')), outcome: 'violated' });
});
