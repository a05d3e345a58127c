/** The rest of the table in `broken.test.ts`: programs that read the clock or wait several times, whose searches cost more. */

import { expect, test } from 'vitest';
import { FakeRedis, inEveryOrder, invariant, spec } from '../../../checker/index.ts';
import { countUntilViolation } from './counts.ts';
import {
  oncePerDay,
  outlasting,
  partway,
  polling,
  slowInRound,
  specOfTasks,
  storeNever,
  type Task,
  ticking,
  timingOut,
} from './programs.ts';
import { expectCounts, PUNCTUAL, RESTART, type Row } from './rows.ts';

const FAST = { slowCall: 0 };
const PAUSE = { ...PUNCTUAL, pause: 1 };

const addKey =
  (unit: number): Task =>
  ({ store }) =>
    store.add(Math.floor(Date.now() / unit));
const hasTwoKeys = (log: readonly unknown[]) => new Set(log).size > 1;

const buy: Task = async ({ store }) => {
  await store.get('price');
  await store.set('bug', new Date().getUTCDate() > 1);
};

const halfway: Task = ({ store }) => {
  const start = Date.now();
  setTimeout(() => {}, 1000);
  return { ann: () => store.set('bug', Date.now() - start === 500) };
};

test.each<Row>([
  [
    'a restart is in another millisecond',
    [17, 3],
    { ann: addKey(1) },
    { ...PUNCTUAL, ...RESTART },
    hasTwoKeys,
  ],
  [
    'a restart is in another second',
    [17, 133],
    { ann: addKey(1000) },
    { ...FAST, ...RESTART },
    hasTwoKeys,
  ],
  [
    'a duplicate is in another second',
    [8, 129],
    { ann: addKey(1000) },
    { ...FAST, duplication: 1 },
    hasTwoKeys,
  ],
  ['all tasks are late, before any has read the clock', [18, 109], { buy }, FAST],
  [
    'a task begins days after another has ended',
    [55, 191],
    { ann: oncePerDay, bob: oncePerDay },
    FAST,
  ],
  ['a request begins halfway through a timer', [15, 87], { halfway }, FAST],
  ['a call ends within a window of two seconds', [48, 162], partway, {}],
  ['a late start passes a sixth timer', [16, 14], ticking(6), FAST],
  [
    'longestCall lets a call outlast an hour',
    [27, 3],
    timingOut(3_600_001),
    { longestCall: 7_200_000 },
  ],
  ['two units give two timeouts in a row', [171, 14], timingOut(5000, 2), { slowCall: 2 }],
  ['a call is slow in the third round of an interval', [32, 3], slowInRound(3), {}],
  ['a call outlasts five timers', [131, 33], outlasting(5), { preemptions: 9 }],
  ['a call outlasts five polls of another task', [94, 32], polling(5), {}],
])('%s', expectCounts);

const lead: Task = async ({ store }) => (await store.tryLease(10_000)) && store.add(Date.now());
const areSimultaneous = (log: readonly unknown[]) => new Set(log).size < log.length;

const leadInTime: Task = async ({ store }) => {
  const deadline = Date.now() + 30_000;
  if ((await store.tryLease(10_000)) && !(await store.has('x')))
    await store.add('x').then(() => (Date.now() < deadline ? store.add('in time') : undefined));
};
const areBothInTime = (log: readonly unknown[]) => log.filter((one) => one !== 'x').length > 1;

test.each([
  ['comes between an effect and its response', 78, lead, areSimultaneous],
  ['ends between a lease and a deadline', 221, leadInTime, areBothInTime],
])('with snapshots, a pause %s', async (_, states, task, isWrong) => {
  const properties = [storeNever(({ log }) => isWrong(log))];
  const subject = specOfTasks(false, { ann: task, bob: task }, { properties });
  expect(await countUntilViolation(subject, PAUSE)).toBe(states);
});

test('with live fakes too, a pause comes between an effect and its response', async () => {
  const properties = [storeNever(({ log }) => areSimultaneous(log))];
  const subject = specOfTasks(true, { ann: lead, bob: lead }, { properties });
  expect(await countUntilViolation(subject, PAUSE)).toBe(23);
});

test('two responses of a FakeRedis arrive in one tick', async () => {
  const model = inEveryOrder({
    name: 'tick',
    world: { cache: new FakeRedis() },
    tasks: {
      server({ cache }) {
        let hasStarted = false;
        async function pay() {
          if ((await cache.get('paid')) || hasStarted) return;
          await null;
          hasStarted = true;
          await cache.incr('payments');
        }
        return { first: pay, second: pay };
      },
    },
  });
  const subject = spec(model, {
    about: 'a gap without I/O',
    properties: [invariant('one payment', ({ cache }) => cache.texts['payments'] !== '2')],
  });
  expect(await countUntilViolation(subject)).toBe(39);
});
