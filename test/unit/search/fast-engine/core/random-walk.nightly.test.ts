import { expect, test } from 'vitest';
import { behaviour, invariant, spec, system } from '../../../../../checker/index.ts';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../../checker/search/check.ts';
import type { SearchLimits } from '../../../../../checker/search/engine/result.ts';

const coin = spec(
  system({
    name: 'coin',
    parameters: { canPlay: true },
    define: ({ canPlay }) =>
      behaviour(
        [
          { plays: canPlay, heads: 0 },
          { plays: false, heads: 1 },
        ],
        { toss: ({ plays, heads }) => plays && [{ heads: heads + 1 }, { plays: false }] },
      ),
  }),
  {
    about: 'one walk in 1,024 throws ten heads, and in one initial state nothing can happen',
    properties: [invariant('fewer than ten heads', ({ heads }) => heads < 10)],
  },
);

const stairs = spec(
  system({
    name: 'stairs',
    define: () =>
      behaviour({ stair: 0 }, { climb: ({ stair }) => stair < 5000 && { stair: stair + 1 } }),
  }),
  {
    about: 'the only execution climbs to the top',
    properties: [invariant('below stair 2,100', ({ stair }) => stair < 2100)],
  },
);

const walks = (limits: SearchLimits = {}) => ({ strategy: 'random', seed: 1, limits }) as const;

test('walks continue after an initial state without successors', async () => {
  const { properties } = await checkConfiguration(configure(coin), walks());
  expect(properties[0]?.path?.steps).toHaveLength(10);
});

test('walks end if no initial state has a successor', async () => {
  const result = await checkConfiguration(configure(coin, { set: { canPlay: false } }), walks());
  expect(result).toMatchObject({ outcome: 'inconclusive', states: 2, transitions: 0 });
});

test('a walk is as long as the depth limit allows', async () => {
  const { properties } = await checkConfiguration(configure(stairs), walks({ depth: 3000 }));
  expect(properties[0]?.path?.steps).toHaveLength(2100);
});

test('walks of 1,000 steps end with a state limit that they cannot reach', async () => {
  expect(await checkConfiguration(configure(stairs), walks({ states: 2000 }))).toMatchObject({
    outcome: 'inconclusive',
    stopped: 'random walks never end',
    states: 1001,
  });
});
