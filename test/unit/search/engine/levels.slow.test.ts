import { expect, test } from 'vitest';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';

/** From each state two others can be reached, so the number of states doubles at each depth. */
const doubling = spec(
  system({
    name: 'doubling',
    define: () =>
      behaviour(
        { at: 1 },
        { left: ({ at }) => ({ at: 2 * at }), right: ({ at }) => ({ at: 2 * at + 1 }) },
      ),
  }),
  { about: 'a binary tree', properties: [invariant('it counts', ({ at }) => at > 0)] },
);

test('an unfinished search reports the number of states at each complete depth', async () => {
  const limits = { states: 100_000 };
  const { levels } = await checkConfiguration(configure(doubling), {
    strategy: 'bfs',
    seed: 0,
    limits,
  });
  expect(levels?.slice(0, 5)).toEqual([2, 4, 8, 16, 32]);
  expect(levels?.every((count, depth) => count === 2 ** (depth + 1))).toBe(true);
});
