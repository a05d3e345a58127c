/**
 * Small programs that fail only in an execution that cannot happen, or that is beyond a budget. The counts are the states with snapshots, and
 * the executions with live fakes.
 */

import { expect, test } from 'vitest';
import { countOfPass, type Settings } from './counts.ts';
import {
  oncePerDay,
  sleep,
  specOfTasks,
  type Task,
  type Tasks,
  ticking,
  timingOut,
} from './programs.ts';

const onTime: Task = async ({ store }) => {
  const start = Date.now();
  const expectAt = (time: number) => Date.now() - start === time || store.add('bug');
  for (const time of [300, 20, 7000]) setTimeout(expectAt, time, time);
  await store.add('work');
};

const work: Task = ({ store }) => store.add('work');

const promptServer: Task = ({ store }) => {
  const start = Date.now();
  const request = () => {
    const timer = setTimeout(() => {}, 1000);
    return store.add(Date.now() > start ? 'bug' : 'work').then(() => clearTimeout(timer));
  };
  return { ann: request, bob: request };
};

const timed: Task = async ({ store }) => {
  const start = Date.now();
  await Promise.race([store.get('key'), sleep(20).then(() => store.get('key'))]);
  // No wait for this expiry may pass the timer.
  await store.set('until', start + 600_000);
  const afterCall = Date.now();
  await sleep(50);
  if (afterCall !== start || Date.now() !== start + 50) await store.set('bug', true);
};

const FAST = { slowCall: 0 };

test.each<[string, readonly number[], Tasks, Settings]>([
  ['no call outlasts an hour', [8, 3], timingOut(3_600_001), {}],
  ['no call outlasts longestCall', [8, 3], timingOut(5000), { longestCall: 4999 }],
  ['two timeouts in a row need two slow calls', [25, 19], timingOut(5000, 2), { lateStart: 0 }],
  ['every timer fires on time and in order', [125, 306], { onTime, work }, { lateStart: 0 }],
  [
    'with lateStart 0, a slow call makes no request late',
    [328, 314],
    { promptServer },
    { lateStart: 0 },
  ],
  [
    'without either budget, no time passes',
    [11, 14],
    { ann: oncePerDay, bob: oncePerDay },
    { ...FAST, lateStart: 0 },
  ],
  ['one late start passes at most 205 timers', [46, 26], ticking(206), { ...FAST, preemptions: 9 }],
  ['a late start stalls no call, and delays no timer', [42, 264], { timed, work }, FAST],
])('%s', async (_, counts, tasks, set) => {
  const countWith = (isLive: boolean) => countOfPass(specOfTasks(isLive, tasks), set);
  expect([await countWith(false), await countWith(true)]).toEqual(counts);
});
