import { expect, test } from 'vitest';
import {
  alwaysEventually,
  eventually,
  eventuallyAlways,
  leadsTo,
  spec,
  weak,
} from '../../../../checker/index.ts';
import { drawsOf } from '../../../../checker/search/liveness/draws.ts';
import { searchSpec } from '../search-spec.ts';
import { fairDetour } from './cases/fair-detour.ts';
import { GOAL, type Table, walk, walkSpec } from './random-walks.ts';

// biome-ignore format: one case on each line
test.each<[string, Table, Table, string]>([
  ['a repeated draw has each outcome', [[[1, 9]], [[0]]], [], 'holds'],
  ['an outcome without effect does not repeat forever', [[[0, 9]]], [], 'holds'],
  ['one unlucky draw can be final', [[[1, 9]]], [], 'violated'],
  ['the scheduler chooses between two draws of one call', [[[1, 2], [1, 9]], [[0]], [[0]]], [], 'violated'],
  ['the scheduler draws only when that cannot help', [[[1], [1, 9]], [[0]]], [], 'violated'],
  ['avoiding one draw makes another leave the loop', [[[1, 2]], [[0]], [[0, 9]]], [], 'holds'],
  ['a pruned outcome is unknown', [[[1, 10]], [[0]]], [], 'undecided'],
  ['the loop is fair in the states of other outcomes', [[[1, 2]], [[0]], [[0]], [[0]]], [[], [], [[3]]], 'violated'],
  ['strong fairness in another outcome ends the loop', [[[1, 2]], [[0]], [[0]]], [[], [], [[9]]], 'holds'],
  ['an avoided draw still counts as enabled', [[[1]], [[0]]], [[[1, 9]]], 'holds'],
])('%s', async (_, weakly, strongly, status) => {
  const { properties } = await searchSpec(walkSpec(weakly, strongly));
  expect(properties[0]?.status).toBe(status);
});

test('a random walk finds a closed loop, and passes the unlucky one before it', async () => {
  const declared = walkSpec([[[1, 2]], [[0]], [[3, 4]], [[2]], [[2]]]);
  const { path } = (await searchSpec(declared, { strategy: 'random' })).properties[0]!;
  expect([path?.loop, path?.steps.length, path?.otherDraws?.length]).toEqual([1, 3, 4]);
});

test('a detour for strong fairness leads back to the closed loop', async () => {
  expect((await searchSpec(fairDetour)).outcome).toBe('violated');
});

const afterStart: typeof eventually = (name, goal, options) =>
  leadsTo(name, () => true, goal, options);

test.each(Object.entries({ eventually, alwaysEventually, eventuallyAlways, leadsTo: afterStart }))(
  '%s treats a draw as an ordinary choice, unless it has the option',
  async (_, property) => {
    const outcomeWith = async (options: { readonly probability?: 1 }) => {
      const declared = spec(walk([[[1, 9]], [[0]]]), {
        about: 'a coin is tossed until it shows heads',
        properties: [
          property('heads', ({ node }) => node.includes(GOAL), {
            fairness: weak('weakly'),
            ...options,
          }),
        ],
      });
      return (await searchSpec(declared)).outcome;
    };
    expect(await outcomeWith({})).toBe('violated');
    expect(await outcomeWith({ probability: 1 })).toBe('holds');
  },
);

// Pruned outcomes come after all others.
test.each([
  { labels: [5, 6, 5, 6], draws: [0, 0, 2, 2] },
  { labels: [5, 5, 6, 6], draws: [0, 1, 0, 1] },
])('the repeated labels $labels are separate draws', ({ labels, draws }) => {
  const graph = {
    size: 1,
    roots: Int32Array.of(0),
    offsets: Int32Array.of(0, 4),
    labels: Int32Array.from(labels),
    targets: new Int32Array(4),
  };
  expect([...drawsOf(graph, new Map(labels.map((label) => [label, 5])))]).toEqual(draws);
});
