import { describe, expect, test } from 'vitest';
import { configure } from '../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { singleCopyRegisterSpec, singleCopyThat } from './models/single-copy-register.ts';
import { twoPhaseCommitSpec } from './models/two-phase-commit.ts';

const OPTIONS = { strategy: 'bfs', seed: 0, purpose: 'engine test', limits: {} } as const;

describe('two-phase commit has exactly the states that other checkers count', () => {
  test.each([
    [3, 288, 1_145, 11],
    [5, 8_832, 58_145, 17],
  ])('with %i managers', async (managers, states, transitions, levels) => {
    const result = await checkConfiguration(
      configure(twoPhaseCommitSpec, { set: { managers } }),
      OPTIONS,
    );
    expect(result.outcome).toBe('holds');
    expect([result.states, result.transitions, result.depth + 1]).toEqual([
      states,
      transitions,
      levels,
    ]);
  });

  test.each([
    [5, 314, 2_047, 120, 8_832],
    [7, 920, 8_409, 5_040, 296_448],
  ])(
    'with %i symmetric managers',
    { timeout: 60_000 },
    async (managers, states, transitions, group, unreduced) => {
      const configuration = configure(twoPhaseCommitSpec, { set: { managers } });
      const result = await checkConfiguration(configuration, { ...OPTIONS, symmetry: true });
      expect(result.outcome).toBe('holds');
      expect([result.states, result.transitions]).toEqual([states, transitions]);
      expect(result.symmetry).toEqual({ group, unreduced, isProven: group === 120 });
    },
  );
});

describe('a register with two copies is not linearizable', () => {
  test.each([
    ['history', singleCopyRegisterSpec],
    ['monitor', singleCopyThat('monitor')],
  ])('the %s finds a shortest counterexample', async (_, spec) => {
    const result = await checkConfiguration(configure(spec, { set: { servers: 2 } }), OPTIONS);
    const [linearizability] = result.properties;
    expect(linearizability?.status).toBe('violated');
    // A put and its reply, a get and its reply: there is no shorter run with a wrong answer.
    expect(linearizability?.path?.steps).toHaveLength(4);
    expect(linearizability?.reason).toMatchInlineSnapshot(`
      "no order of the calls that respects real time explains client-1's read: " "; the longest possible order: client-1 write A

      client-1  |- write A -|- read: " " -|
      client-2  |- write B -----------------…"
    `);
  });
});
