import { describe, expect, test } from 'vitest';
import { configure } from '../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { paxosRegisterSpec, paxosRegisterThat } from './models/paxos-register.ts';
import { singleCopyRegisterSpec, singleCopyThat } from './models/single-copy-register.ts';
import { twoPhaseCommitSpec } from './models/two-phase-commit.ts';

const OPTIONS = { strategy: 'bfs', seed: 0, purpose: 'engine test', limits: {} } as const;

describe('two-phase commit has exactly the states that other checkers count', () => {
  test.each([
    [3, 288, 1_145, 11],
    [5, 8_832, 58_145, 17],
    [6, 50_816, 402_305, 20],
    [7, 296_448, 2_744_705, 23],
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
    [9, 2_232, 26_315, 362_880, 10_340_352],
    [10, 3_300, 43_297, 3_628_800, 61_515_776],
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

  test('in at most 24 bytes a state', { tags: ['full'] }, async () => {
    // In smaller searches, the room for keys that fall unevenly weighs more.
    const result = await checkConfiguration(
      configure(twoPhaseCommitSpec, { set: { managers: 8 } }),
      OPTIONS,
    );
    expect(result.bytesPerState).toBeLessThan(24);
  });
});

describe('registers have exactly the states that other checkers count', () => {
  // With 3 clients of Paxos 1,194,428 states, 2,420,476 transitions and 28 levels; with 4 of the other 400,233 and 731,788.
  test.each([
    [paxosRegisterSpec, { clients: 1 }, [265, 481, 14]],
    [paxosRegisterSpec, { clients: 2 }, [16_668, 32_970, 21]],
    [singleCopyRegisterSpec, { clients: 2 }, [93, 120, 9]],
    [singleCopyRegisterSpec, { clients: 3 }, [4_243, 6_777, 13]],
  ])('$name, $1', { timeout: 60_000 }, async (spec, settings, counts) => {
    const result = await checkConfiguration(configure(spec, { set: settings }), OPTIONS);
    expect(result.outcome).toBe('holds');
    expect([result.states, result.transitions, result.depth + 1]).toEqual(counts);
  });

  test('a monitor instead of the history gives fewer states', async () => {
    const settings = { clients: 3 };
    const result = await checkConfiguration(
      configure(singleCopyThat('monitor'), { set: settings }),
      OPTIONS,
    );
    expect(result.outcome).toBe('holds');
    expect(result.states).toBeLessThan(4_243);
  });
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

test('a monitor and a history give the same verdict on Paxos', async () => {
  const result = await checkConfiguration(configure(paxosRegisterThat('monitor')), OPTIONS);
  expect(result.outcome).toBe('holds');
  expect(result.states).toBeLessThanOrEqual(16_668);
});
