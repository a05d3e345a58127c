/**
 * One small broken program for each kind of step. A missing step shows as a pass, and a search that tries other steps shows in the counts:
 * the states with snapshots, and the executions with live fakes.
 */

import { describe, expect, test } from 'vitest';
import { invariant } from '../../../checker/index.ts';
import { countUntilViolation } from './counts.ts';
import { isRare, RARE, sleep, specOfTasks, type Task, ticking, timingOut } from './programs.ts';
import { expectCounts, PUNCTUAL, RESTART, type Row } from './rows.ts';

const hasTwo = (log: readonly unknown[]) => log.length > 1;
const reads = (text: string) => (log: readonly unknown[]) => log.join('') === text;

const addIfAbsent: Task = async ({ store }) => (await store.has('x')) || store.add('x');

describe('orders', () => {
  const server: Task = (world) => ({
    ann: () => addIfAbsent(world),
    bob: () => addIfAbsent(world),
  });

  const inParallel: Task = ({ store }) => Promise.all([...'abc'].map((one) => store.add(one)));

  const lateResponse: Task = async ({ store }) => {
    const seen: string[] = [];
    await Promise.all([...'ab'].map((one) => store.add(one).then(() => seen.push(one))));
    await store.add(seen[0]);
  };

  test.each<Row>([
    ['two tasks race', [11, 4], { ann: addIfAbsent, bob: addIfAbsent }, {}, hasTwo],
    ['two requests to one server race', [86, 4], { server }, {}, hasTwo],
    ['parallel calls take effect in reverse', [40, 24], { ann: inParallel }, {}, reads('cba')],
    ['a response overtakes an earlier one', [18, 2], { ann: lateResponse }, {}, reads('abb')],
  ])('%s', expectCounts);
});

describe('faults', () => {
  const add: Task = ({ store }) => store.add('x');

  const retry: Task = ({ store }) =>
    store.add('x').catch((error) => (error.code === 'ECONNRESET' ? store.add('x') : undefined));

  const carryOn: Task = async ({ store }) => {
    for (const entry of 'abc') await store.add(entry).catch(() => {});
  };

  const sleeper: Task = (world) => sleep(20).then(() => addIfAbsent(world));
  const PAUSE = { ...PUNCTUAL, pause: 1 };

  test.each<Row>([
    ['a crash comes between an effect and its response', [11, 3], { add }, RESTART, hasTwo],
    ['a call in flight outlives a crash', [20, 12], { addIfAbsent }, RESTART, hasTwo],
    ['a task is delivered twice', [6, 2], { add }, { duplication: 1 }, hasTwo],
    ['a response is lost', [8, 2], { retry }, { loss: 1 }, hasTwo],
    ['a request is lost', [21, 6], { carryOn }, { loss: 1 }, reads('ac')],
    ['a request that has timed out arrives last', [24, 13], { carryOn }, { loss: 1 }, reads('bca')],
    ['two such requests keep their order', [64, 84], { carryOn }, { loss: 2 }, reads('cab')],
    ['two such requests change their order', [64, 85], { carryOn }, { loss: 2 }, reads('cba')],
    ['a pause outlasts a sleep', [35, 31], { ann: addIfAbsent, bob: sleeper }, PAUSE, hasTwo],
  ])('%s', expectCounts);

  test.each([false, true])(
    'a request that has timed out outlives a crash (live: %s)',
    async (isLive) => {
      const ann: Task = ({ store }) => store.add('a').catch(() => store.add('b'));
      const isLate = invariant('it is in time', (state) => {
        const { ann, store } = Object(state);
        return ann.at !== 'down' || !reads('ba')(store.log);
      });
      const subject = specOfTasks(isLive, { ann }, { properties: [isLate] });
      expect(await countUntilViolation(subject, { loss: 1, crash: 1 })).toBeTypeOf('number');
    },
  );
});

describe('waits', () => {
  const staged: Task = async ({ store }) => {
    const start = Date.now();
    await store.add('work');
    const age = Date.now() - start;
    if (age > 130_000) await store.has('expired');
    else if (age > 125_000) await store.add('bug');
    else if (age > 50_000) await store.get('stale');
  };

  test.each<Row>([
    [
      'a call ends between the second and the third of three thresholds',
      [20, 86],
      { staged },
      { lateStart: 0 },
    ],
    ['a late start lasts for five timers', [46, 25], ticking(5), { slowCall: 0 }],
    ['a call outlasts a timer of an hour', [27, 3], timingOut(3_600_000), {}],
  ])('%s', expectCounts);
});

describe('a random number is extreme', () => {
  const retry: Task = ({ store }) => store.add('work').catch(() => store.add(isRare() && 'bug'));

  test.each<Row>([
    ['before the first call', [6, 2], RARE['before the first call'], {}],
    ['after a timer', [7, 2], RARE['after a timer'], {}],
    ['in a request', [7, 2], RARE['in a request'], {}],
    ['after an id in the same step', [8, 4], RARE['after an id in the same step'], {}],
    ['after other draws', [19, 8], RARE['after other draws'], {}],
    ['after a lost response', [20, 5], { retry }, { loss: 1 }],
  ])('%s', expectCounts);
});
