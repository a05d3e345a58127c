/** The survey finds the dates and the lifetimes that broken programs need, counts its executions, and ends when it is told to. */

import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { inEveryOrder, spec } from '../../../checker/index.ts';
import { LIMITS } from '../../../checker/language/spec/async-limits.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import { checkCommand } from '../commands/cli/fake-io.ts';
import { countUntilViolation } from './counts.ts';
import { handover, SHOPS, token } from './surveyed-programs.ts';

test.each([
  ['follows twelve calls', { lookups: 12 }, [90, 165]],
  ['follows two sleeps', { sleeps: 2 }, [36, 150]],
  ['has a time in base 36, as the result has', { radix: 36, hasReceipt: true }, [24, 159]],
])('an expired token is found that %s', async (_, options, counts) => {
  const countOf = (isLive: boolean) => countUntilViolation(token({ ...options, isLive }));
  expect([await countOf(false), await countOf(true)]).toEqual(counts);
});

test('a slow call ends in a window that shows only three calls later', async () => {
  const countOf = (isLive: boolean) => countUntilViolation(handover(isLive));
  expect([await countOf(false), await countOf(true)]).toEqual([26, 77]);
});

test('with snapshots, a pass says that a request had more sleeps than were followed', async () => {
  const { text } = await checkCommand(
    token({ isLive: false, sleeps: 6, keptMinutes: 10 }),
    '--details',
  );
  expect(text).toContain(LIMITS.sleeps.caveat);
});

describe('on a network', () => {
  test.each<[keyof typeof SHOPS, string]>([
    ['closedOnSundays', 'The nodes start on Sun, 13 Jan 2030'],
    ['staleCalendar', 'The late request begins on Sun, 13 Jan 2030'],
    ['window', 'after a pause of 16 min'],
  ])('%s is violated, also in a replay', async (name, words) => {
    const { counterexample } = await check(SHOPS[name]());
    expect(counterexample?.text).toContain(words);
    const replay = await check(SHOPS[name](), { schedule: counterexample?.trace.schedule ?? [] });
    expect(replay.counterexample?.text).toBe(counterexample?.text);
  });

  test('another date costs no preemption, but belongs to the next level', async () => {
    const verdictWith = async (set: Record<string, number>) =>
      (await check(SHOPS.closedOnSundays(), { set })).verdict;
    expect(await verdictWith({ preemptions: 0 })).toBe('VIOLATED');
    expect(await verdictWith({ maxLevel: 0 })).toBe('HOLDS');
  });
});

/** Searches a correct program that reads the clock, and tells `onRun` how often its code has begun. */
async function searchStamps(isLive: boolean, onRun: (runs: number) => void, options = {}) {
  let runs = 0;
  const store = () => ({ async put(_stamp: string) {} });
  const tasks = {
    async ann(world: { store: ReturnType<typeof store> }) {
      onRun(++runs);
      const since = Date.now();
      for (const _ of [1, 2]) await world.store.put(Date.now().toString(36));
      return Date.now() - since > 60_000;
    },
  };
  const model = isLive
    ? inEveryOrder({ name: 'stamps', world: () => ({ store: store() }), tasks })
    : inEveryOrder({ name: 'stamps', world: { store: store() }, tasks });
  const configuration = configure(spec(model, { about: 'stamps', properties: [] }), {});
  const usual = { strategy: 'bfs', seed: 1, limits: {}, purpose: 'control' } as const;
  return { ...(await checkConfiguration(configuration, { ...usual, ...options })), runs };
}

test('the executions of the survey are counted, and a limit on them ends it', async () => {
  const { states, runs } = await searchStamps(true, () => {});
  expect(states).toBe(runs);
  const limited = await searchStamps(true, () => {}, { limits: { states: 30 } });
  expect(limited).toMatchObject({ complete: false, stopped: 'states', states: 30, runs: 30 });
});

/** Blocks the thread, as a task that computes does. */
const pause = (time: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, time);

test('the progress moves during the survey', async () => {
  const seen: object[] = [];
  await searchStamps(true, (runs) => runs === 20 && pause(250), {
    onProgress: (progress: object) => seen.push(progress),
    limits: { states: 30 },
  });
  expect(seen).toContainEqual(expect.objectContaining({ isSurveying: true, states: 21 }));
});

test('with snapshots, an interruption ends the step in which the code is surveyed', async () => {
  const controller = new AbortController();
  const interrupt = (runs: number) => {
    if (runs === 40) controller.abort();
    // This outlasts the time that a search has to end by itself.
    if (runs > 40 && runs < 48) pause(100);
  };
  const { stopped, runs } = await searchStamps(false, interrupt, { signal: controller.signal });
  expect(stopped).toBe('interrupted');
  expect(runs).toBeLessThan(60);
});
