/** The bound `maxLevel`, and what an unfinished search says about the levels that it has completed. */

import { describe, expect, test } from 'vitest';
import { WorkList } from '../../../../checker/async/reexecution/search/work-list.ts';
import { ProgressDisplay } from '../../../../checker/commands/cli/progress.ts';
import { check } from '../../../../checker/commands/library/check.ts';
import '../../../../checker/commands/library/vitest.ts';
import { integer } from '../../../../checker/index.ts';
import type { SearchProgress } from '../../../../checker/search/engine/result.ts';
import { checkCommand, run } from '../../commands/cli/fake-io.ts';
import { countOfPass, countUntilViolation, type Settings } from '../counts.ts';
import { sleep, specOfTasks, type Task } from '../programs.ts';
import { debouncedSaves } from './debounced-saves.ts';
import { comparable, searchWith } from './parallel/in-process.ts';

const work: Task = async ({ store }) => {
  await sleep(100);
  await store.add('first');
  await store.add('second');
};
const workers = (fields = {}) => specOfTasks(true, { ann: work, bob: work }, fields);

const NO_WAITS = { lateStart: 0, slowCall: 0 };

const sizeOf = (set: Settings) => countOfPass(workers(), set).then(Number);

const unwrapped = (text: string) => text.replaceAll(/\s+/g, ' ');

describe('maxLevel', () => {
  test('bounds the preemptions and the waits together', async () => {
    expect(await countOfPass(debouncedSaves, { maxLevel: 2 })).toBe(12);
    expect(await countUntilViolation(debouncedSaves, { maxLevel: 3 })).toBe(14);
  });

  test('counts faults too', async () => {
    const ann: Task = ({ store }) => store.add('work').catch(() => store.add('bug'));
    const subject = specOfTasks(true, { ann }, { faults: { loss: 1 } });
    expect(await countOfPass(subject, { maxLevel: 0 })).toBe(1);
    expect(await countUntilViolation(subject, { maxLevel: 1 })).toBe(2);
  });

  test('is a bound of a pass only if it is set', async () => {
    const { out } = await checkCommand(workers(), '--set=maxLevel=1');
    expect(out).toContain('maxLevel ≤ 1');
    expect(unwrapped(out)).toContain('up to 1 preemption, wait or fault in total');
    expect((await checkCommand(workers({ faults: NO_WAITS }))).out).not.toContain('maxLevel');
  });

  test('and the bound on preemptions restrict the same executions in a pass', async () => {
    const { out } = await checkCommand(workers(), '--set=maxLevel=1', '--set=preemptions=0');
    expect(unwrapped(out)).toContain(
      'every interleaving with up to 0 preemptions, but only within executions with up to 1 preemption, wait or fault in total.',
    );
  });

  test('prunes the same steps in a parallel search', async () => {
    const resultWith = (filters: number) =>
      searchWith(filters, workers(), { set: { maxLevel: 1 } }).then(comparable);
    expect(await resultWith(2)).toEqual(await resultWith(0));
  });

  test('is a weaker guarantee, also than that of results without the setting', async () => {
    const bounded = (scope: object) => workers({ faults: NO_WAITS, scopes: { small: scope } });
    const { files } = await run(['check', '--all', '--update'], [bounded({})]);
    const older = new Map(
      Array.from(files, ([name, text]) => [
        name,
        text.replaceAll(/,\s*"maxLevel": "unlimited"/g, ''),
      ]),
    );
    expect(older).not.toEqual(files);
    expect(await run(['check', '--all'], [bounded({})], { files: older })).toMatchObject({
      code: 0,
    });
    const { out } = await run(['check', '--all'], [bounded({ maxLevel: 1 })], { files: older });
    expect(unwrapped(out)).toMatch(/weaker.* maxLevel went from unlimited to 1/i);
  });

  test("leaves its name to a user's parameter", async () => {
    const subject = workers({
      faults: NO_WAITS,
      parameters: { maxLevel: integer(0, { from: 0, to: 1 }) },
    });
    expect((await check(subject)).only).not.toContainEqual(expect.stringContaining('in total'));
    const { out } = await checkCommand(subject, `--max-states=${(await sizeOf(NO_WAITS)) - 1}`);
    expect(unwrapped(out)).toContain('--set builtIn.maxLevel=1');
  });
});

describe('an unfinished search', () => {
  const reportAfter = async (executions: number) =>
    unwrapped((await checkCommand(workers(), `--max-states=${executions}`)).out);

  test('names a level that it has completed only without waits', async () => {
    expect(await reportAfter((await sizeOf({ ...NO_WAITS, maxLevel: 1 })) + 1)).toContain(
      'Every interleaving with up to 1 preemption or fault in total was run, but only without waits. For a pass at this level, use --set maxLevel=1 --set lateStart=0 --set slowCall=0. Bugs exist that need more',
    );
  });

  test('says that the search without waits is complete, as soon as it is', async () => {
    const size = await sizeOf(NO_WAITS);
    const sentence =
      'The search without waits is complete. To select it, use --set lateStart=0 --set slowCall=0.';
    expect(await reportAfter(size - 1)).not.toContain(sentence);
    expect(await reportAfter(size)).toContain(sentence);
  });

  test('names the option of a test, once a level is complete with waits', async () => {
    const waits = (await sizeOf({ maxLevel: 1 })) - (await sizeOf({ ...NO_WAITS, maxLevel: 1 }));
    const states = (await sizeOf(NO_WAITS)) + waits;
    const messageAfter = (states: number) =>
      expect(workers()).toHold({ limits: { states } }).then(String, String).then(unwrapped);
    const advice = 'For a pass at this level, use the option set: { maxLevel: 1 }.';
    expect(await messageAfter(states - 1)).not.toContain(advice);
    expect(await messageAfter(states)).toContain(advice);
  });

  test('does not count the level of an execution that was cut short', () => {
    const list = new WorkList<string>();
    list.add('cheap', { cost: 1 });
    list.add('dear', { cost: 2 });
    list.take();
    expect(list.lowestCost).toBe(1);
    list.finish();
    expect(list.lowestCost).toBe(2);
  });
});

test('a long search prints each thing that it has completed once', () => {
  let written = '';
  const write = (text: string) => {
    written += text;
  };
  const display = new ProgressDisplay({ write, isTerminal: false, columns: 100 });
  const budgets = ['lateStart', 'slowCall'];
  const show = (seconds: number, completedCost: number, withoutWaits: number | 'all') => {
    const coverage: SearchProgress['coverage'] = {
      completedCost,
      withoutWaits: { completedCost: withoutWaits, budgets },
      levelSetting: 'maxLevel',
    };
    const size = { states: 5, transitions: 0, depth: 0, megabytes: 0, frontier: 7 };
    display.show({ ...size, seconds, coverage });
  };
  show(9, 0, 1);
  show(10, 0, 1);
  show(20, 0, 'all');
  show(30, 1, 'all');
  expect(written).toMatchInlineSnapshot(`
    "Every interleaving with up to 1 preemption or fault in total was run, but only without waits. For a
    pass at this level, use --set maxLevel=1 --set lateStart=0 --set slowCall=0. Bugs exist that need
    more, and such a pass misses them.
    10.0 s  5 executions  +0/s  now with 2 preemptions or faults in total  7 queued
    The search without waits is complete. To select it, use --set lateStart=0 --set slowCall=0. Such a
    pass misses the bugs that need a late start or a slow call.
    20.0 s  5 executions  +0/s  complete without waits, now at level 1  7 queued
    Every interleaving with up to 1 preemption, wait or fault in total was run. For a pass at this
    level, use --set maxLevel=1. Bugs exist that need more, and such a pass misses them.
    30.0 s  5 executions  +0/s  complete without waits, now at level 2  7 queued
    "
  `);
});
