import { Map } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  eventually,
  invariant,
  processes,
  reachable,
  spec,
  system,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { searching, withoutCosts } from '../../../oracles/reference/agreement.ts';

/** Two counters that run to `size` in any order: (size + 1)² states. */
const grid = (size: number) =>
  system({
    name: 'grid',
    define: () =>
      behaviour(
        { x: 0, y: 0 },
        {
          right: ({ x }) => x < size && { x: x + 1 },
          up: ({ y }) => y < size && { y: y + 1 },
        },
      ),
  });

test('a model that the first round cannot finish gets the counts of breadth-first search', async () => {
  const configuration = configure(
    spec(grid(60), {
      about: 'stays on the grid',
      properties: [
        invariant('on the grid', ({ x, y }) => x + y <= 120),
        reachable('the far corner', ({ x, y }) => x + y === 120),
      ],
    }),
  );
  const result = await checkConfiguration(configuration, searching('guided'));
  expect(result).toMatchObject({
    ...{ outcome: 'holds', complete: true, strategy: 'guided', rounds: 4 },
    ...{ states: 61 * 61, transitions: 2 * 60 * 61, depth: 120 },
    properties: [{ status: 'holds' }, { status: 'reached' }],
  });
});

test('a round that skips liveness does not prove it', async () => {
  const configuration = configure(
    spec(grid(60), {
      about: 'may stop anywhere',
      properties: [eventually('leaves the grid', ({ x }) => x > 60)],
    }),
  );
  const { outcome } = await checkConfiguration(
    configuration,
    searching('guided', { round: { kind: 'portfolio', index: 4 } }),
  );
  expect(outcome).toBe('violated');
  // The first round finds the violation only after it has reached its size.
  const result = await checkConfiguration(configuration, searching('guided'));
  expect(result).toMatchObject({ outcome: 'violated', rounds: 1, stopped: undefined });
});

const doors = processes('door', 4);
const PHASES = ['shut', 'ajar', 'open', 'wide', 'off its hinges'] as const;

/** Each door needs five pushes for each phase. The noise makes the state space infinite, and resets the pushes. */
const hall = spec(
  system({
    name: 'hall',
    define: () =>
      behaviour(
        {
          pushes: Map(doors.map((id) => [id, 0])),
          phase: Map(doors.map((id) => [id, 0])),
          noise: 0,
        },
        {
          push: ({ pushes, phase }) =>
            doors.map((id) =>
              pushes.get(id) === 4
                ? { pushes: pushes.set(id, 0), phase: phase.set(id, phase.get(id, 0) + 1) }
                : { pushes: pushes.set(id, pushes.get(id, 0) + 1) },
            ),
          rest: ({ pushes, noise }) => ({ pushes: pushes.map(() => 0), noise: noise + 1 }),
        },
      ),
  }),
  {
    about: 'a door comes off after twenty pushes',
    properties: [
      invariant('no door comes off', ({ phase }) => phase.every((at) => at < PHASES.length - 1)),
    ],
  },
);

test('a violation that breadth-first search misses is found, shortened and repeated', async () => {
  const options = { seed: 7, limits: { states: 20_000 } };
  const plain = await checkConfiguration(configure(hall), searching('bfs', options));
  expect(plain.outcome).toBe('inconclusive');
  const guided = () => checkConfiguration(configure(hall), searching('guided', options));
  const result = await guided();
  expect(result.properties[0]?.path?.steps).toHaveLength(20);
  expect(withoutCosts(await guided())).toEqual(withoutCosts(result));
});
