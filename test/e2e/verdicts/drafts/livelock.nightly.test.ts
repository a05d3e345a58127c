// A livelock near the initial states of an infinite model.

import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { behaviour, eventually, spec, system, weak } from '../../../../checker/index.ts';
import { checkCommand, run } from '../../../unit/commands/cli/fake-io.ts';
import { snapshotCandidate } from './livelock-variant.ts';

// A search that reaches this limit finds the cycle too, so the tests look at the number of states.
const LIMIT = 100_000;

test.each([[], ['--variant=bug'], ['--strategy=bfs']].map((options) => ({ options })))(
  'the command stops early with $options',
  async ({ options }) => {
    const { out } = await checkCommand(
      snapshotCandidate,
      ...options,
      `--max-states=${LIMIT}`,
      '--format=json',
    );
    expect(JSON.parse(out).outcome).toBe('violated');
    expect(JSON.parse(out).states).toBeLessThan(LIMIT / 2);
  },
);

test('so does --all', async () => {
  const { out } = await run(
    ['check', '--all', `--max-states=${LIMIT}`, '--format=json'],
    [snapshotCandidate],
  );
  expect(JSON.parse(out).checks).toHaveLength(2);
  for (const { outcome, states } of JSON.parse(out).checks)
    expect([outcome, states < LIMIT / 2]).toEqual(['violated', true]);
});

test('so does the library', async () => {
  const { verdict, states } = await check(snapshotCandidate, { limits: { states: LIMIT } });
  expect([verdict, states < LIMIT / 2]).toEqual(['VIOLATED', true]);
});

test('a depth-first search keeps its results, although it has not expanded all of its first states', async () => {
  const grid = (throwsAt: number) =>
    spec(
      system({
        name: 'grid',
        define: () =>
          behaviour(
            { x: 0, y: 0 },
            {
              right: ({ x, y }) => {
                if (x === throwsAt && y === 0) throw new Error('stumbles');
                return x < 70 && { x: x + 1 };
              },
              up: ({ y }) => y < 70 && { y: y + 1 },
            },
          ),
      }),
      {
        about: 'a walk to the corner',
        properties: [
          eventually('it arrives', ({ x, y }) => x + y === 140, { fairness: weak('right', 'up') }),
        ],
      },
    );
  const options = { strategy: 'dfs' } as const;
  expect(await check(grid(-1), options)).toMatchObject({
    verdict: 'HOLDS',
    states: 71 * 71,
  });
  expect((await check(grid(1), options)).counterexample?.trace.steps).toHaveLength(1);
});
