/** Describes which initial state a trace starts in, for the reports and diagrams of models that have several. */

import { formatAbbreviated } from '../../language/values/abbreviate.ts';
import { varyingFields } from '../../language/values/differences.ts';
import type { TransitionSystem } from '../semantics/transition-system.ts';
import { formatMessage } from '../semantics/transition-text.ts';
import { journeysOf } from './journeys.ts';
import { processOf, timerTexts } from './process-form.ts';
import type { Trace } from './trace.ts';

/** The maximum length of a displayed value. */
const ROOM = 90;

/** Caches `varyingInitialSlots`, because the explorer builds many traces of one system. */
const VARIED = new WeakMap<TransitionSystem, readonly string[]>();

/** The slots in which the initial states of a system differ. The history follows from the others, so it is left out. */
export function variedStarts(system: TransitionSystem): readonly string[] {
  const known = VARIED.get(system);
  if (known !== undefined) return known;
  const varied = varyingFields(system.initial.map(system.form)).filter(
    (slot) => slot !== 'history',
  );
  VARIED.set(system, varied);
  return varied;
}

/** The values that distinguish one initial state from the others, for one process or for the whole system. */
export interface Beginning {
  readonly process: string | undefined;
  readonly text: string;
}

/** Describes a trace's initial state, if the model has several: `{barrier false, written false}` for the process `disk`. */
export function beginningsOf(trace: Trace): readonly Beginning[] {
  const { starts = [], initial, processes } = trace;
  const common = starts.filter((slot) => !processes.includes(slot));
  const texts = common.map((slot) =>
    slot === 'network' && processes.length > 0
      ? inFlight(trace)
      : `${slot} ${formatAbbreviated(initial[slot] ?? null, ROOM)}`,
  );
  return [
    ...(texts.length === 0 ? [] : [{ process: undefined, text: texts.join(', ') }]),
    ...processes
      .filter((name) => starts.includes(name))
      .map((process) => {
        const { local, timers } = processOf(initial[process]);
        return {
          process,
          text: [formatAbbreviated(local, ROOM), ...timerTexts(timers)].join(', '),
        };
      }),
  ];
}

/** Describes the messages that are in flight initially. */
function inFlight(trace: Trace): string {
  const sent = journeysOf({ ...trace, steps: [] });
  return sent.length === 0
    ? 'no message in flight'
    : sent.map(({ from, to, message }) => `${from} → ${to}: ${formatMessage(message)}`).join(', ');
}
