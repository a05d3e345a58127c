import { describe, expect, test } from 'vitest';
import { configure } from '../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../checker/search/check.ts';
import { paxosRegisterSpec, paxosRegisterThat } from './models/paxos-register.ts';
import { singleCopyRegisterSpec, singleCopyThat } from './models/single-copy-register.ts';
import { twoPhaseCommitSpec } from './models/two-phase-commit.ts';

const OPTIONS = { strategy: 'bfs', seed: 0, purpose: 'engine test', limits: {} } as const;

test('two-phase commit takes at most 24 bytes a state', async () => {
  // In smaller searches, the room for keys that fall unevenly weighs more.
  const configuration = configure(twoPhaseCommitSpec, { set: { managers: 8 } });
  expect((await checkConfiguration(configuration, OPTIONS)).bytesPerState).toBeLessThan(24);
});

describe('registers have exactly the states that other checkers count', () => {
  // With 3 clients of Paxos 1,194,428 states, 2,420,476 transitions and 28 levels; with 4 of the other 400,233 and 731,788.
  test.each([
    [paxosRegisterSpec, { clients: 2 }, [16_668, 32_970, 21]],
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

test('a monitor and a history give the same verdict on Paxos', async () => {
  const result = await checkConfiguration(configure(paxosRegisterThat('monitor')), OPTIONS);
  expect(result.outcome).toBe('holds');
  expect(result.states).toBeLessThanOrEqual(16_668);
});
