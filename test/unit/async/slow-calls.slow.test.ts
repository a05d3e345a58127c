/** The budget `slowCall`, extreme random numbers, and the search without waits, in both executors. */

import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, type Spec, spec } from '../../../checker/index.ts';
import { checkCommand, run } from '../commands/cli/fake-io.ts';

const sleep = (milliseconds: number) => new Promise((resolve) => setTimeout(resolve, milliseconds));

class Store {
  values: unknown[] = [];
  async add(value: unknown) {
    this.values.push(value);
  }
  async has(value: unknown) {
    return this.values.includes(value);
  }
  note(_line: string) {}
}

type Tasks = Readonly<Record<string, (world: { store: Omit<Store, 'values'> }) => unknown>>;

const NO_BUG = 'no bug is stored';

const specsWith = (isLive: boolean) => {
  function specOf(tasks: Tasks): Spec {
    const model = isLive
      ? inEveryOrder({ name: 'slow', tasks, world: () => ({ store: new Store() }) })
      : inEveryOrder({ name: 'slow', tasks, world: { store: new Store() } });
    const isRight = (state: unknown) => {
      const { values } = (state as { store: Store }).store;
      const ids = values.filter((value) => String(value).startsWith('id'));
      return !values.includes('bug') && new Set(ids).size === ids.length;
    };
    const properties = [invariant(NO_BUG, isRight)];
    // The two models have different types.
    return spec(model as never, { about: 'timing', properties } as never);
  }

  const verdictOf = async (tasks: Tasks, set = {}) => (await check(specOf(tasks), { set })).verdict;

  return { specOf, verdictOf };
};

/** It stores the bug if at least `count` calls outlast their timeouts. */
const timingOut = (timeout: number, count = 1): Tasks => ({
  async ann({ store }) {
    let timeouts = 0;
    for (let call = 0; call < count; call++) {
      const timer = setTimeout(() => timeouts++, timeout);
      await store.add('work');
      clearTimeout(timer);
    }
    if (timeouts === count) await store.add('bug');
  },
});

describe.each([false, true])('slow calls (live: %s)', (isLive) => {
  const { specOf, verdictOf } = specsWith(isLive);

  test('a call can outlast a timer of up to an hour, or up to longestCall', async () => {
    expect(await verdictOf(timingOut(3_600_000))).toBe('VIOLATED');
    expect(await verdictOf(timingOut(3_600_001))).toBe('HOLDS');
    expect(await verdictOf(timingOut(3_600_001), { longestCall: 7_200_000 })).toBe('VIOLATED');
    expect(await verdictOf(timingOut(5000), { longestCall: 4999 })).toBe('HOLDS');
  });

  test('two timeouts in a row need two slow calls', async () => {
    expect(await verdictOf(timingOut(5000, 2))).toBe('HOLDS');
    expect(await verdictOf(timingOut(5000, 2), { slowCall: 2 })).toBe('VIOLATED');
  });

  test('every timer fires on time and in order', async () => {
    const task: Tasks[string] = async ({ store }) => {
      const start = Date.now();
      const expectAt = (time: number) => Date.now() - start === time || store.add('bug');
      for (const time of [300, 20, 7000]) setTimeout(expectAt, time, time);
      await store.add('work');
    };
    const tasks: Tasks = { ann: task, bob: ({ store }) => store.add('work') };
    expect(await verdictOf(tasks, { lateStart: 0 })).toBe('HOLDS');
  });

  test('no timer fires during a synchronous call', async () => {
    const ann: Tasks[string] = async ({ store }) => {
      await store.add('work');
      const timer = sleep(100);
      store.note('waiting');
      await timer;
    };
    const statesWith = async (slowCall: number) =>
      (await check(specOf({ ann }), { set: { lateStart: 0, slowCall } })).states;
    expect(await statesWith(1)).toBe(await statesWith(0));
  });

  test('with lateStart 0, a slow call makes no request late', async () => {
    const server: Tasks[string] = ({ store }) => {
      const start = Date.now();
      const request = () => {
        const timer = setTimeout(() => {}, 1000);
        return store.add(Date.now() > start ? 'bug' : 'work').then(() => clearTimeout(timer));
      };
      return { ann: request, bob: request };
    };
    expect(await verdictOf({ server }, { lateStart: 0 })).toBe('HOLDS');
  });
});

describe.each([false, true])('the limits (live: %s)', (isLive) => {
  const { specOf, verdictOf } = specsWith(isLive);

  /** It stores the bug if a call is pending during one round of its interval. */
  const slowInRound = (round: number): Tasks => ({
    async ann({ store }) {
      let rounds = 0;
      const interval = setInterval(() => rounds++, 1000);
      await sleep(1000 * round - 500);
      await store.add('work');
      clearInterval(interval);
      if (rounds === round) await store.add('bug');
    },
  });

  test("a call is slow during an interval's first three rounds, and a pass says so", async () => {
    expect(await verdictOf(slowInRound(3))).toBe('VIOLATED');
    const { text } = await checkCommand(specOf(slowInRound(4)));
    expect(text).toMatch(/A call was slow only during the first 3 rounds of an interval.* HOLDS/);
  });

  const outlasting = (count: number): Tasks => ({
    async ann({ store }) {
      let fired = 0;
      const timers = Array.from({ length: count }, (_, at) =>
        setTimeout(() => fired++, 100 + at * 100),
      );
      await store.add('work');
      for (const timer of timers) clearTimeout(timer);
      if (fired === count) await store.add('bug');
    },
  });

  test('a slow call outlasts five timers, and a pass says so', async () => {
    expect(await verdictOf(outlasting(5), { preemptions: 9 })).toBe('VIOLATED');
    const { text } = await checkCommand(specOf(outlasting(6)), '--set=preemptions=9');
    expect(text).toMatch(/A slow call outlasted at most 5 timers.* HOLDS/);
  });

  /** Bob stores the bug if Ann's call is still pending after he has polled `count` times. */
  const polling = (count: number): Tasks => ({
    ann: ({ store }) => store.add('lock').then(() => store.add('unlock')),
    async bob({ store }) {
      if (!(await store.has('lock'))) return;
      for (let polls = 0; !(await store.has('unlock')); polls++) {
        if (polls === count) return store.add('bug');
        await sleep(100);
      }
    },
  });

  test('a slow call outlasts five polls of another task, and a pass says so', async () => {
    expect(await verdictOf(polling(5))).toBe('VIOLATED');
    const { text } = await checkCommand(specOf(polling(6)));
    expect(text).toMatch(/A slow call outlasted at most 5 timers.* HOLDS/);
  });

  test('code without a clock has the states that it has without the budgets', async () => {
    const task: Tasks[string] = ({ store }) => store.add('work').then(() => store.add('more'));
    const clockless = specOf({ ann: task, bob: task });
    const without = await check(clockless, { set: { lateStart: 0, slowCall: 0 } });
    expect(await check(clockless)).toMatchObject({ verdict: 'HOLDS', states: without.states });
  });

  test('a violation that needs no wait is preferred to a shorter one that does', async () => {
    const bob: Tasks[string] = async ({ store }) => {
      for (const value of [1, 2, 3, 4, 5, 6, 'bug']) await store.add(value);
    };
    const { text } = await checkCommand(specOf({ ...timingOut(100), bob }));
    expect(text).toContain('VIOLATED');
    expect(text).not.toMatch(/ms pass|This needs/);
  });
});

describe.each([false, true])('extreme draws and saved traces (live: %s)', (isLive) => {
  const { specOf, verdictOf } = specsWith(isLive);

  const isRare = () => Math.random() < 0.001;

  const RARE: Readonly<Record<string, Tasks>> = {
    'before the first call': { ann: ({ store }) => store.add(isRare() && 'bug') },
    'after a timer': {
      ann: ({ store }) =>
        sleep(50).then(() => store.add(isRare() && Date.now() % 1000 === 50 && 'bug')),
    },
    'in a request': { server: ({ store }) => ({ ann: () => store.add(isRare() && 'bug') }) },
    'after an id in the same step': {
      ann: ({ store }) => store.add(Array.from({ length: 20 }, Math.random) && isRare() && 'bug'),
    },
    'after other draws': {
      ann: ({ store }) =>
        store.add([1, 2, 3].map(Math.random)).then(() => store.add(isRare() && 'bug')),
    },
  };

  test.each(Object.entries(RARE))(
    'a draw %s can be extreme, for a preemption',
    async (_, tasks) => {
      const { counterexample } = await check(specOf(tasks));
      expect(counterexample?.text).toContain('draws a random number of almost 0');
      expect(await verdictOf(tasks, { preemptions: 0 })).toBe('HOLDS');
    },
  );

  test('so can a draw after a lost response', async () => {
    const ann: Tasks[string] = ({ store }) =>
      store.add('work').catch(() => store.add(isRare() && 'bug'));
    expect(await verdictOf({ ann }, { loss: 1 })).toBe('VIOLATED');
  });

  test('only one draw of an execution is extreme, so ids stay distinct', async () => {
    const task: Tasks[string] = async ({ store }) => {
      for (let row = 0; row < 2; row++)
        await store.add(`id ${Math.random().toString(36).slice(2, 8)}`);
    };
    const { verdict, diagnostics } = await check(specOf({ ann: task, bob: task }));
    expect([verdict, diagnostics.filter(({ severity }) => severity !== 'note')]).toEqual([
      'HOLDS',
      [],
    ]);
  });

  const partway: Tasks = {
    server({ store }) {
      const start = Date.now();
      const isInWindow = () => Date.now() - start > 7000 && Date.now() - start < 9000;
      return {
        ann: async () =>
          Date.now() - start < 9000 &&
          store.add('work').then(() => store.add(isInWindow() && 'bug')),
      };
    },
  };

  test.each([
    ['a slow call', timingOut(5000)],
    ['an extreme draw', RARE['after a timer'] ?? {}],
    ['a lifetime in memory', partway],
  ])('a saved trace with %s replays', async (_, tasks) => {
    const specs = [specOf(tasks)];
    const { files } = await run(['check', 'slow'], specs);
    const path = 'counterexamples/slow/no-bug-is-stored.json';
    expect((await run(['replay', path], specs, { files })).out).toContain('confirmed');
  });
});
