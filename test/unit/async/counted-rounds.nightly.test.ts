/** A wait skips rounds of a quiet interval, which must not make a correct program fail if the interval counts them. */

import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { LIMITS } from '../../../checker/language/spec/async-limits.ts';
import { run } from '../commands/cli/fake-io.ts';
import { specOfTasks, type Task, type Tasks } from './programs.ts';

const MINUTE = 60_000;
const LATE = { slowCall: 0, preemptions: 0 };

const tickClock: Tasks = {
  server({ store }) {
    let now = Date.now();
    setInterval(() => (now += 60 * MINUTE), 60 * MINUTE).unref();
    return { ann: () => store.set('bug', Date.now() - now > 60 * MINUTE) };
  },
};

const countdown: Tasks = {
  server({ store }) {
    const end = Date.now() + 300 * MINUTE;
    let remaining = 300;
    setInterval(() => remaining > 0 && remaining--, MINUTE).unref();
    return { ann: () => store.set('bug', remaining > 0 && Date.now() > end) };
  },
};

/** The bucket must be full again after a call that has outlasted its timeout. */
const refill: Tasks = {
  async ann({ store }) {
    let [tokens, isLate] = [0, false];
    setInterval(() => (tokens = Math.min(100, tokens + 1)), 1000).unref();
    const timer = setTimeout(() => (isLate = true), 10 * MINUTE);
    await store.add('work');
    clearTimeout(timer);
    if (isLate && tokens < 100) throw new TypeError('no tokens');
  },
};

/** It forgets a payment after a day, and counts its sweeps for a metric. */
const sweeper: Task = ({ store }) => {
  const metrics = { sweeps: 0 };
  let [paidAt, charges] = [Infinity, 0];
  setInterval(() => {
    metrics.sweeps++;
    if (Date.now() - paidAt > 24 * 60 * MINUTE) paidAt = Infinity;
  }, 1000).unref();
  const pay = async () => {
    if (paidAt < Infinity) return;
    paidAt = Date.now();
    await store.set('bug', ++charges > 1);
  };
  return { first: pay, retry: pay };
};

describe.each([false, true])('with live fakes: %s', (isLive) => {
  test.each([
    ['a tick clock', tickClock, LATE],
    ['a countdown', countdown, LATE],
    ['a token refill', refill, { lateStart: 0 }],
  ])('%s holds, and the pass says what it has left out', async (_, tasks, set) => {
    const { verdict, caveats } = await check(specOfTasks(isLive, tasks), { set });
    expect(verdict).toBe('HOLDS');
    expect(caveats).toContain(LIMITS.countedRounds.caveat);
  });

  test('a sweep in each second hides no expiry, and the trace replays', async () => {
    const subject = specOfTasks(isLive, { server: sweeper }, { faults: { slowCall: 0 } });
    const { out, files } = await run(['check', 'store', '--set=preemptions=0'], [subject]);
    expect(out).toContain('past the rounds');
    const trace = [...files.keys()].find((name) => name.endsWith('.json')) ?? '';
    expect((await run(['replay', trace], [subject], { files })).out).toContain('confirmed');
  });
});
