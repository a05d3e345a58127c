/** Each unit of a budget counts, even if the same task spends them all. */

import { expect, test } from 'vitest';
import { countOfPass } from './counts.ts';
import { specOfTasks, storeNever, type Task } from './programs.ts';
import { expectCounts, PUNCTUAL, type Row } from './rows.ts';

const add: Task = ({ store }) => store.add('x');
const hasThree = (log: readonly unknown[]) => log.length > 2;

/** It stores the bug if three calls take longer than a deadline, and reads the clock only around them. */
const within =
  (deadline: number): Task =>
  async ({ store }) => {
    const start = Date.now();
    for (const key of 'abc') await store.get(key);
    await store.set('bug', Date.now() - start > deadline);
  };

const timingOut: Task = async ({ store }) => {
  const signal = AbortSignal.timeout(1500);
  for (const key of 'ab') await store.get(key);
  await store.set('bug', signal.aborted);
};

/** The lease begins with the effect of the first call, and the second call tests it. */
const leasing: Task = async ({ store }) => {
  await store.tryLease(1500);
  await store.set('bug', await store.tryLease(0));
};

const slow = (slowCall: number) => ({ lateStart: 0, slowCall, longestCall: 1000 });

test.each<Row>([
  ['one task runs three times', [14, 5], { add }, { ...PUNCTUAL, duplication: 2 }, hasThree],
  ['two slow calls add up', [42, 21], { ann: within(1500) }, slow(2)],
  ['three slow calls add up', [80, 38], { ann: within(2500) }, slow(3)],
  ['two slow calls outlast one timer', [50, 17], { timingOut }, slow(2)],
  ['a slow response and a slow request outlast a lease', [37, 22], { leasing }, slow(2)],
])('%s', expectCounts);

test.each([false, true])('no budget is exceeded (live fakes: %s)', async (isLive) => {
  const properties = [storeNever(({ log }) => log.length > 3)];
  const counts = [
    await countOfPass(specOfTasks(isLive, { add }, { properties }), { duplication: 2 }),
    await countOfPass(specOfTasks(isLive, { ann: within(2000) }), slow(2)),
  ];
  expect(counts).toEqual(isLive ? [19, 28] : [14, 38]);
});
