import { formatAbbreviated } from '../../language/values/abbreviate.ts';
import { varyingFields } from '../../language/values/differences.ts';
import type { TransitionSystem } from '../semantics/transition-system.ts';
import { formatMessage } from '../semantics/transition-text.ts';
import { journeysOf } from './journeys.ts';
import { processOf, timerTexts } from './process-form.ts';
import type { Trace } from './trace.ts';

/** The most characters of a value. */
const ROOM = 90;

/** The slots in which initial states differ, by system: the explorer makes many traces of one system. */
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

/** What one of several initial states has of its own: of a process, or of the whole system. */
export interface Beginning {
  readonly process: string | undefined;
  readonly text: string;
}

/** Where a run begins, if there are several initial states: `{barrier false, written false}` of the process `disk`. */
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

/** The messages that are in flight at the beginning. */
function inFlight(trace: Trace): string {
  const sent = journeysOf({ ...trace, steps: [] });
  return sent.length === 0
    ? 'no message in flight'
    : sent.map(({ from, to, message }) => `${from} → ${to}: ${formatMessage(message)}`).join(', ');
}
