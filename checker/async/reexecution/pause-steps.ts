/** The steps in which a task of re-executed code stalls, so that its timers may become overdue. */

import { pauseText } from '../tasks/wait-text.ts';
import { pauseLengthsIn } from '../tasks/waits.ts';
import type { EnabledStep } from './enabled-step.ts';
import type { TimedContext } from './passing-time.ts';

/** A task or request stalls, or else one that sleeps: for an hour, or with fakes alone also until a timer is due. */
export function pauseSteps(
  context: TimedContext,
  running: readonly EnabledStep[],
  isWaiting: boolean,
): readonly EnabledStep[] {
  const { environment, tasks, current, hasBudget, timerSteps, onLimit } = context;
  if (!hasBudget('pause')) return [];
  const sleepers = tasks.filter(
    (task) => (isWaiting || running[0]) && timerSteps.visibleTimers(task).length > 0,
  );
  const runners = running.flatMap(({ actor }) => (actor?.task.hasStarted ? actor : []));
  const actors = runners[0] ? runners : sleepers.map((task) => ({ task, call: task.call }));
  // All clocks advance together, so it only matters to the reader who is paused.
  const actor = actors.find(({ task }) => task === current?.task) ?? actors[0];
  if (actor === undefined) return [];
  const timers = environment.hasServers ? [] : timerSteps.deadlines.map(({ due }) => due);
  return pauseLengthsIn({ now: environment.time, timers }, onLimit).map((length) => {
    const text = `is paused for ${pauseText(length)}`;
    const take = async () => {
      context.log(actor, () => text);
      await timerSteps.waitUntil(environment.time + length);
      context.switchTo(undefined);
    };
    return { actor, kind: 'fault', budget: 'pause', tag: 'pause', label: text, take };
  });
}
