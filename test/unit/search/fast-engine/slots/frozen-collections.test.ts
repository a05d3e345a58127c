import { List, Map } from 'immutable';
import { expect, test } from 'vitest';
import { behaviour, forEach, invariant, spec, system } from '../../../../../checker/index.ts';
import { searchSpec } from '../../search-spec.ts';

test.each([
  [
    'Map',
    Map([
      [0, false],
      [1, false],
    ]),
  ],
  ['List', List([false, false])],
])('an action may freeze the split %s that it returns', async (_, votes) => {
  const model = system({
    name: 'ballot',
    define: () =>
      behaviour(
        { votes, committed: false },
        {
          vote: forEach([0, 1], (state, id) => {
            const next = state.votes.set(id, true);
            Object.freeze(next);
            return { votes: next };
          }),
          commit: (state) => ({
            committed: [...state.votes.values()].filter(Boolean).length === state.votes.size,
          }),
        },
      ),
  });
  const ballot = spec(model, {
    about: 'a commit needs every vote',
    properties: [
      invariant('all have voted', (state) => !state.committed || !state.votes.includes(false)),
    ],
  });
  expect(await searchSpec(ballot, { engine: 'plain' })).toMatchObject({
    outcome: 'holds',
    states: 5,
  });
  // Immutable.js shares its empty Map, so freezing that would affect every later spec.
  expect(Object.isFrozen(Map())).toBe(false);
});
