/** What the budget `slowCall` and extreme random numbers leave out, in both executors. `broken.test.ts` has the bugs that they find. */

import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { checkCommand, run } from '../commands/cli/fake-io.ts';
import {
  outlasting,
  partway,
  polling,
  RARE,
  sleep,
  slowInRound,
  specOfTasks,
  storeNever,
  type Task,
  type Tasks,
  timingOut,
} from './programs.ts';

const specsWith = (isLive: boolean) => {
  const specOf = (tasks: Tasks, fields = {}) => specOfTasks(isLive, tasks, fields);
  const verdictOf = async (tasks: Tasks, set = {}) => (await check(specOf(tasks), { set })).verdict;
  return { specOf, verdictOf };
};

describe.each([false, true])('slow calls (live: %s)', (isLive) => {
  const { specOf } = specsWith(isLive);

  test('no timer fires during a synchronous call', async () => {
    const ann: Task = async ({ store }) => {
      await store.add('work');
      const timer = sleep(100);
      store.note('waiting');
      await timer;
    };
    const statesWith = async (slowCall: number) =>
      (await check(specOf({ ann }), { set: { lateStart: 0, slowCall } })).states;
    expect(await statesWith(1)).toBe(await statesWith(0));
  });
});

describe.each([false, true])('the limits (live: %s)', (isLive) => {
  const { specOf } = specsWith(isLive);

  test("a call is slow during an interval's first three rounds, and a pass says so", async () => {
    const { text } = await checkCommand(specOf(slowInRound(4)));
    expect(text).toMatch(/Built-in limits left out some slow calls \(--details\)\..* HOLDS/);
  });

  test('a slow call outlasts five timers, and a pass says so', async () => {
    const { text } = await checkCommand(specOf(outlasting(6)), '--set=preemptions=9', '--details');
    expect(text).toMatch(/A slow call outlasts at most 5 timers.* HOLDS/);
  });

  test('a slow call outlasts five polls of another task, and a pass says so', async () => {
    const { text } = await checkCommand(specOf(polling(6)), '--details');
    expect(text).toMatch(/A slow call outlasts at most 5 timers.* HOLDS/);
  });

  test('code without a clock has the states that it has without the budgets', async () => {
    const task: Task = ({ store }) => store.add('work').then(() => store.add('more'));
    const clockless = specOf({ ann: task, bob: task });
    const without = await check(clockless, { set: { lateStart: 0, slowCall: 0 } });
    expect(await check(clockless)).toMatchObject({ verdict: 'HOLDS', states: without.states });
  });

  test('a violation that needs no wait is preferred to a shorter one that does', async () => {
    const bob: Task = async ({ store }) => {
      for (const value of [1, 2, 3, 4, 5, 6, 'bug']) await store.add(value);
    };
    const { text } = await checkCommand(specOf({ ...timingOut(100), bob }));
    expect(text).toContain('VIOLATED');
    expect(text).not.toMatch(/ms pass|This needs/);
  });
});

describe.each([false, true])('extreme draws and saved traces (live: %s)', (isLive) => {
  const { specOf, verdictOf } = specsWith(isLive);

  test('an extreme draw is named, and costs a preemption', async () => {
    const tasks = RARE['before the first call'];
    const { counterexample } = await check(specOf(tasks));
    expect(counterexample?.text).toContain('draws a random number of almost 0');
    expect(await verdictOf(tasks, { preemptions: 0 })).toBe('HOLDS');
  });

  test('only one draw of an execution is extreme, so ids stay distinct', async () => {
    const task: Task = async ({ store }) => {
      for (let row = 0; row < 2; row++)
        await store.add(`id ${Math.random().toString(36).slice(2, 8)}`);
    };
    const properties = [storeNever(({ log }) => new Set(log).size < log.length)];
    const { verdict, diagnostics } = await check(specOf({ ann: task, bob: task }, { properties }));
    expect([verdict, diagnostics.filter(({ severity }) => severity !== 'note')]).toEqual([
      'HOLDS',
      [],
    ]);
  });

  test.each([
    ['a slow call', timingOut(5000)],
    ['an extreme draw', RARE['after a timer']],
    ['a lifetime in memory', partway],
  ])('a saved trace with %s replays', async (_, tasks) => {
    const specs = [specOf(tasks)];
    const { files } = await run(['check', 'store'], specs);
    const path = 'counterexamples/store/no-bug-is-stored.json';
    expect((await run(['replay', path], specs, { files })).out).toContain('confirmed');
  });
});
