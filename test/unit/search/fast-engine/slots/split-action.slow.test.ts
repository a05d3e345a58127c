import { Map } from 'immutable';
import { expect, test } from 'vitest';
import {
  atMostOverall,
  behaviour,
  forEach,
  invariant,
  spec,
  system,
} from '../../../../../checker/index.ts';
import type { SystemSubject } from '../../../../../checker/language/model/subject.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';

type State = { readonly net: { readonly bag: Map<number, number> } };
type Selector = (state: State) => Iterable<number | readonly [number, number]>;

/** Empties a bag of `size` messages in any order, so every subset of them is a state. */
function search(selector: Selector, size = 8, bounds = {}) {
  const bag = Map(Array.from({ length: size }, (_, message) => [message, 1]));
  const drop = forEach(selector, ({ net }, member) => ({
    net: { bag: net.bag.delete(typeof member === 'number' ? member : member[0]) },
  }));
  const model = system({ name: 'bag', define: () => behaviour<State>({ net: { bag } }, { drop }) });
  const properties = [invariant('anything', () => true)];
  return checkConfiguration(
    configure(spec(model, { about: 'a bag', properties, bounds })),
    searching('bfs', { engine: 'plain' }),
  );
}

test.each<[string, Selector]>([
  ['keys()', ({ net }) => net.bag.keys()],
  ['keySeq().toArray()', ({ net }) => net.bag.keySeq().toArray()],
  ['entries()', ({ net }) => net.bag.entries()],
  ['the Map itself', ({ net }) => net.bag],
])('a forEach over %s runs for each key, and not in each state', async (_, selector) => {
  const { states, transitions, modelRuns } = await search(selector);
  // Each key is present or absent, and the invariant reads nothing.
  expect([states, transitions, modelRuns]).toEqual([2 ** 8, 8 * 2 ** 7, 2 * 8 + 1]);
});

test.each<[string, Selector]>([
  ['tests the size', ({ net }) => (net.bag.size < 8 ? [] : net.bag.keys())],
  ['takes the least key', ({ net }) => [...net.bag.keys()].sort().slice(0, 1)],
  [
    'catches exceptions',
    ({ net: { bag } }) => {
      try {
        return bag.size < 8 ? [] : bag.keys();
      } catch {
        return bag.keys();
      }
    },
  ],
])('a selector that %s sees the whole bag', async (_, selector) => {
  expect(await search(selector)).toMatchObject({ states: 9, transitions: 8 });
});

test('a slow spelling is named with the fast one, although a bound runs more often', {
  tags: ['full'],
}, async () => {
  const size = atMostOverall<SystemSubject<State>>(14, ({ net }) => net.bag.size);
  const selector: Selector = ({ net: { bag } }) => (bag.has(0) ? [...bag.keys()] : []);
  const { hotFunction, hotReason } = await search(selector, 14, { size });
  expect(hotFunction).toBe('bag: action "drop"');
  expect(hotReason).toMatch(
    /^It reads all of net.bag, because of "keys" at \S+split-action.slow.test.ts:\d+\. It is faster if forEach selects exactly net.bag.keys\(\),/,
  );
});
