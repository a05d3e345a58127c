/** Points out a counterexample in which time passes while a timer is due. Only an asynchronous scope allows that, and newcomers rarely expect it. */

import { minBy } from '../../../language/collections.ts';
import { decodeProcess } from '../../../search/trace/process-json.ts';
import type { Trace } from '../../../search/trace/trace.ts';
import { pluralise } from '../../text/numbers.ts';

/** A remark on the timer that stays due for the most ticks in a row, if any stays due. */
export function overdueTimerRemarks({ initial, steps, processes }: Trace): readonly string[] {
  const waits: (readonly [timer: string, ticks: number])[] = [];
  let state = initial;
  let due = new Map<string, number>();
  for (const { transition, changed } of steps) {
    const timers = processes.flatMap((process) => {
      const { status, timers } = decodeProcess(state[process]);
      const fired =
        transition.kind === 'timer' && transition.process === process && transition.timer;
      // No assumption about time lets the timer of a paused process fire.
      const names = Object.keys(status ? {} : timers).filter(
        (name) => timers[name] === 0 && name !== fired,
      );
      return names.map((name) => `${name} of ${process}`);
    });
    due = new Map(
      timers.map((timer) => [timer, (due.get(timer) ?? 0) + Number(transition.kind === 'tick')]),
    );
    waits.push(...due);
    state = { ...state, ...changed };
  }
  const [timer, ticks = 0] = minBy(waits, ([, ticks]) => -ticks) ?? [];
  if (ticks === 0) return [];
  return [
    `In this execution, the timer ${timer} stays due for ${pluralise(ticks, 'tick')} without firing, as in a slow process. If your system may assume that timers and messages are on time, give the spec synchronous: true. Otherwise, test isRunning or remaining wherever the deadline matters.`,
  ];
}
