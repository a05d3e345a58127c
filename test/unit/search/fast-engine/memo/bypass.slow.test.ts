import { types } from 'node:util';
import { expect, test } from 'vitest';
import { behaviour, forEach, invariant, spec, system } from '../../../../../checker/index.ts';
import { Bypass } from '../../../../../checker/search/fast-engine/memo/bypass.ts';
import { withSizeLimits } from '../../../../oracles/reference/size-limits.ts';
import { searchSpec } from '../../search-spec.ts';

test('runs of direct calls double while trials fail, and end when results repeat', () =>
  withSizeLimits({ minMisses: 2 }, async () => {
    const bypass = new Bypass(1 / 2);
    let calls = '';
    for (let states = 0; calls.length < 26; states += calls.length < 14 ? 1 : 10) {
      calls += bypass.isActive ? 'D' : 't';
      bypass.recordCall(states);
    }
    expect(calls).toBe('ttDDttDDDDttDDDDDDDDtttttt');
  }));

type Table = Record<string, { n: number; tags: string[] }>;
type State = { table: Table; light: boolean };

const KEYS = ['a', 'b', 'c'];
const SIZE = 10;
const STATES = 2 * SIZE ** KEYS.length;

/**
 * With this purpose a search only samples the purity tests, as a large one does, and no audit calls the model.
 * @param late runs only long after direct calls have begun. It returns a guard, or more fields for the row
 */
function search(
  late: (table: Table) => boolean | object,
  onCall = (_name: string, _: State) => {},
) {
  const raise = (state: State, key: string) => {
    onCall('raise', state);
    const { table, light } = state;
    const { n } = table[key]!;
    const sum = KEYS.reduce((total, other) => total + table[other]!.n, 0);
    const extra = n < SIZE && (sum < 18 || late(table));
    return extra && { light, table: { ...table, [key]: { n: n + 1, tags: [], ...Object(extra) } } };
  };
  const toggle = (state: State) => {
    onCall('toggle', state);
    return { light: !state.light };
  };
  const table = Object.fromEntries(KEYS.map((key) => [key, { n: 1, tags: [] }]));
  const model = system({
    name: 'table',
    define: () =>
      behaviour<State>({ table, light: false }, { raise: forEach(KEYS, raise), toggle }),
  });
  const small = spec(model, {
    about: 'a table',
    properties: [invariant('small', ({ table }) => table['a']!.n <= SIZE)],
  });
  return withSizeLimits({ minMisses: 16 }, () =>
    searchSpec(small, { engine: 'auto', purpose: 'proof of reduction' }),
  );
}

test('an action that always misses gets real states, and its neighbour stays memoised', async () => {
  const direct: string[] = [];
  const { states } = await search(
    () => true,
    (name, state) => types.isProxy(state) || direct.push(name),
  );
  expect(states).toBe(STATES);
  expect(direct.length).toBeGreaterThan(0.9 * KEYS.length * STATES);
  expect(direct.filter((name) => name === 'toggle')).toEqual([]);
});

const OLD = ['old'];
let calls = 0;

test.each<[string, (table: Table) => boolean | object, RegExp]>([
  ['order', (table) => Object.keys(table)[0] === 'a', /order/],
  ['identity', ({ a }) => (a!.tags === OLD ? false : { tags: OLD }), /identity/],
  ['hidden state', () => ++calls % 3 > 0, /different results/],
  ['mutation', ({ a }) => a!.tags.push('x') > 0, /mutat|extensible/],
  ['a random number', () => Math.random() < 1, /Math.random/],
  ['a function', () => ({ tags: [() => 1] }), /table.*tags/s],
  ['a hole', () => ({ tags: Array(1) }), /sparse/],
])('%s is rejected in a direct call', async (_, late, message) => {
  await expect(search(late)).rejects.toThrow(message);
});
