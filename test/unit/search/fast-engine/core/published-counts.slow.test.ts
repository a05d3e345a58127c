import { expect, test } from 'vitest';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import { searching } from '../../../../oracles/reference/agreement.ts';
import {
  incrementingSpec,
  jugsSpec,
  terminationOnRingSpec,
  twoPhaseCommitSpec,
} from '../../../../oracles/reference/known-systems.ts';

/** Counts published by other checkers. The searches are so large that every table grows several times. */
const PUBLISHED = [
  { spec: jugsSpec, set: {}, states: 16, transitions: 96, depth: 7 },
  { spec: incrementingSpec, set: {}, states: 13, transitions: 14, depth: 4 },
  { spec: twoPhaseCommitSpec, set: { managers: 3 }, states: 288, transitions: 1_145, depth: 10 },
  { spec: twoPhaseCommitSpec, set: { managers: 5 }, states: 8_832, transitions: 58_145, depth: 16 },
  {
    spec: twoPhaseCommitSpec,
    set: { managers: 7 },
    states: 296_448,
    transitions: 2_744_705,
    depth: 22,
  },
  // There are nodes * 4^nodes initial states, which are no transitions.
  {
    spec: terminationOnRingSpec,
    set: { nodes: 3 },
    states: 302,
    transitions: 1_817 - 3 * 4 ** 3,
    depth: 8,
  },
  {
    spec: terminationOnRingSpec,
    set: { nodes: 5 },
    states: 7_742,
    transitions: 108_963 - 5 * 4 ** 5,
    depth: 14,
  },
] as const;

const search = ({ spec, set }: (typeof PUBLISHED)[number], strategy: 'bfs' | 'dfs') =>
  checkConfiguration(configure(spec, { set }), searching(strategy, { keepGoing: true }));

test.each(PUBLISHED)('$spec.name $set has its published counts', async (published) => {
  const { states, transitions, depth } = published;
  expect(await search(published, 'bfs')).toMatchObject({
    complete: true,
    states,
    transitions,
    depth,
  });
});

test('a depth-first search has the same counts', async () => {
  const { states, transitions } = PUBLISHED[3];
  expect(await search(PUBLISHED[3], 'dfs')).toMatchObject({ complete: true, states, transitions });
});
