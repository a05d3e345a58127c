/** Bugs that a search loses if it takes too much for equal, and the executions that it saves. */

import { expect, test } from 'vitest';
import { QueuedSteps } from '../../../../checker/async/reexecution/search/queued-steps.ts';
import { atEnd, inEveryOrder, invariant, spec } from '../../../../checker/index.ts';
import { countOfPass, countUntilViolation } from '../counts.ts';
import { sleep, specOfTasks, type Task, timingOut } from '../programs.ts';
import { debouncedSaves } from './debounced-saves.ts';

class Votes {
  count = 0;
  async login() {}
  async addOne(issuedAt: number) {
    if (Date.now() - issuedAt > 30_000) return false;
    this.count++;
    return true;
  }
  async announce(_count: number, _startedAt: number) {}
  async get() {
    return this.count;
  }
  async set(count: number) {
    this.count = count;
  }
  async increment() {
    this.count++;
  }
}

test('a reading of the clock by a getter is not one in the response before it', async () => {
  const model = inEveryOrder({
    name: 'votes',
    world: () => ({ votes: new Votes() }),
    tasks: {
      api({ votes }) {
        let issuedAt: number | undefined;
        return {
          async vote() {
            const startedAt = Date.now();
            await votes.login();
            issuedAt = Date.now();
            if (!(await votes.addOne(issuedAt))) await votes.set((await votes.get()) + 1);
            await votes.announce(await votes.get(), startedAt);
          },
          get isLoggedIn() {
            return issuedAt !== undefined && Date.now() - issuedAt <= 30_000;
          },
        };
      },
      other: ({ votes }) => votes.increment(),
    },
  });
  const subject = spec(model, {
    about: 'a request with an expired token takes a fallback that loses an update',
    properties: [
      atEnd('both votes count', ({ votes }) => votes.count === 2),
      invariant('no vote is invented', ({ votes }) => votes.count <= 2),
    ],
  });
  expect(await countUntilViolation(subject)).toBe(691);
});

test('a late start ends at a date that the code compares with only after another reading', async () => {
  const from = Date.UTC(2030, 0, 2);
  const order: Task = async ({ store }) => {
    await store.add(new Date().toISOString());
    await store.add(new Date().toISOString());
  };
  const close: Task = async ({ store }) => {
    const orders = await store.size();
    if (orders === 0) return 'empty';
    if (Date.now() < from) return 'early';
    if (Date.now() >= from + 600_000) return 'missed';
    return store.set('bug', (await store.size()) > orders);
  };
  expect(await countUntilViolation(specOfTasks(true, { order, close }))).toBe(494);
});

test('a bug needs a late start, a slow call and a preemption', async () => {
  expect(await countUntilViolation(debouncedSaves)).toBe(14);
});

test('a late start without a timer is tried once a later execution reads the clock', async () => {
  const ann: Task = async ({ store }) => {
    const timer = setTimeout(() => store.set('bug', Date.now() > Date.UTC(2030, 0, 2)), 100);
    await store.add('work');
    clearTimeout(timer);
  };
  expect(await countUntilViolation(specOfTasks(true, { ann }))).toBe(14);
});

test('a response that is deferred until a timer fires equals a slow one', async () => {
  expect(await countOfPass(specOfTasks(true, timingOut(5000, 2)), { lateStart: 0 })).toBe(19);
});

test('code that never reads the clock gets no late start without a timer', async () => {
  const ann: Task = ({ store }) => sleep(100).then(() => store.add('work'));
  expect(await countOfPass(specOfTasks(true, { ann }))).toBe(1);
});

test.each([
  ['a budget', [2], {}],
  ['the preemptions', [1], { preemptions: 0 }],
  ['the cost', [1], { cost: 0 }],
])('a step is queued again if more is left of %s', (_, left, better) => {
  const queued = new QueuedSteps();
  const point = { state: 'a state', current: undefined, left: [1] };
  const step = { key: 'ann', preemptions: 1, cost: 1 };
  const addBetter = () => queued.add({ ...point, left }, { ...step, ...better });
  expect([queued.add(point, step), addBetter(), addBetter()]).toEqual([true, true, false]);
});
