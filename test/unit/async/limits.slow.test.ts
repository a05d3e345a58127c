/** A pass says which built-in limits have left something out. */

import { describe, expect, test } from 'vitest';
import { LIMITS } from '../../../checker/language/spec/async-limits.ts';
import { checkCommand } from '../commands/cli/fake-io.ts';
import { started } from '../commands/cli/started.ts';
import { sleep, specOfTasks, type Task, type Tasks } from './programs.ts';

describe.each([false, true])('with live fakes: %s', (isLive) => {
  const textOf = async (tasks: Tasks, faults: object, ...options: readonly string[]) =>
    (await checkCommand(specOfTasks(isLive, tasks, { faults }), ...options)).text;

  test('one sentence stands for all limits, and --details has the figures', async () => {
    const ann: Task = async ({ store }) => {
      const timers = [setInterval(() => {}, 1000), setTimeout(() => {}, 7_200_000)];
      await sleep(3500).then(() => store.add('work'));
      timers.forEach(clearTimeout);
    };
    const faults = { lateStart: 0, pause: 1 };
    const text = await textOf({ ann }, faults, '--set=preemptions=0', '--details');
    const figures = `${LIMITS.slowRounds.caveat} ${LIMITS.pause.caveat}`;
    expect(text).toContain('Built-in limits left out some slow calls and pauses. A');
    expect(text).toContain(figures);
  });

  test('a lifetime of a year outlasts every late start, and one of a day does not', async () => {
    const keeping = (days: number): Tasks => ({
      ann: ({ store }) => store.set('until', Date.now() + days * 86_400_000),
      bob: ({ store }) => sleep(20).then(() => store.get('until')),
    });
    expect(await textOf(keeping(365), { slowCall: 0 })).toMatch(
      /Built-in limits left out some late starts \(--details\)\..* HOLDS/,
    );
    expect(await textOf(keeping(1), { slowCall: 0 })).not.toContain('Built-in limits');
  });
});

test('the command does not take its note of a limit for hidden state', async () => {
  const { code, out } = await started(['test/unit/async/slow-interval.ts']);
  expect(out).toContain('Built-in limits');
  expect(out).not.toContain('hidden-state');
  expect(code).toBe(0);
});
