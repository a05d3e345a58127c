import { Map } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  eventually,
  forEach,
  formula,
  invariant,
  processes,
  spec,
  stepInvariant,
  system,
  weak,
} from '../../../../../checker/index.ts';
import { searchSpec } from '../../search-spec.ts';

async function lengthOfViolation(...args: Parameters<typeof searchSpec>) {
  const { properties } = await searchSpec(...args);
  return properties.find(({ status }) => status === 'violated')?.path?.steps.length;
}

test('an exception keeps its trace at the limit on states, under symmetry', async () => {
  const workers = processes('worker', 3);
  const pool = system({
    name: 'pool',
    define: () =>
      behaviour(
        { jobs: Map(workers.map((id) => [id, 0])) },
        { take: forEach(workers, ({ jobs }, id) => ({ jobs: jobs.set(id, jobs.get(id)! + 1) })) },
        { symmetric: [workers] },
      ),
  });
  const throwing = spec(pool, {
    about: '',
    properties: [invariant('p', ({ jobs }) => jobs.find((n) => n === 0)!.toFixed() === '0')],
  });
  expect(await lengthOfViolation(throwing, { symmetry: true, limits: { states: 6 } })).toBe(3);
});

const STAGES = [1, 2, 3, 4, 5].map((next) => ({ next }));

test.each(['bfs', 'dfs'] as const)(
  'an exception keeps its trace if only the liveness check meets it: %s',
  async (strategy) => {
    const rollout = system({
      name: 'rollout',
      define: () =>
        behaviour(
          { stage: 0, polls: 0 },
          {
            advance: ({ stage }) => ({ stage: STAGES[stage]!.next }),
            poll: ({ polls }) => polls < 9 && { polls: polls + 1 },
          },
        ),
    });
    const throwing = spec(rollout, {
      about: '',
      properties: [eventually('p', ({ stage }) => stage > 12, { fairness: [weak('advance')] })],
    });
    expect(await lengthOfViolation(throwing, { strategy, limits: { depth: 5 } })).toBe(5);
  },
);

test('an exception in a formula keeps its trace', async () => {
  const stages = system({
    name: 'stages',
    define: () => behaviour({ n: 0 }, { up: ({ n }) => n < 7 && { n: n + 1 } }),
  });
  const throwing = spec(stages, {
    about: '',
    properties: [formula('p', ({ always }) => always(({ n }) => STAGES[n]!.next > 0))],
  });
  expect(await lengthOfViolation(throwing)).toBe(5);
});

test('a walk keeps its trace if an initial state is repeated', async () => {
  const quota = system({
    name: 'quota',
    define: () =>
      behaviour([{ used: 0 }, { used: 0 }, { used: 10 }], {
        use: ({ used }) => used % 10 < 3 && { used: used + 1 },
      }),
  });
  const exceeded = spec(quota, {
    about: '',
    properties: [invariant('p', ({ used }) => used < 12)],
  });
  expect(await lengthOfViolation(exceeded, { strategy: 'random', limits: { states: 100 } })).toBe(
    2,
  );
});

test('the depth counts only transitions to new states, also if another transition decides a property', async () => {
  const countdown = system({
    name: 'countdown',
    define: () => behaviour([{ at: 0 }, { at: 1 }], { down: ({ at }) => at > 0 && { at: at - 1 } }),
  });
  const falling = spec(countdown, {
    about: 'both states are initial ones',
    properties: [stepInvariant('it never falls', (before, after) => after.at >= before.at)],
  });
  const result = await searchSpec(falling, { keepGoing: true });
  expect(result.properties[0]?.path?.steps).toHaveLength(1);
  expect(result.depth).toBe(0);
});
