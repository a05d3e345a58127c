/** Describes which initial state a trace starts in, for the reports and diagrams of models that have several. */

import { formatAbbreviated } from '../../language/values/abbreviate.ts';
import { formatMessage } from '../../search/semantics/transition-text.ts';
import { decodeProcess } from '../../search/trace/process-json.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { messageLifetimes } from './message-lifetimes.ts';
import { describeTimers } from './timers.ts';

/** The maximum length of a displayed value. */
const MAX_VALUE_LENGTH = 90;

/** The values that distinguish one initial state from the others, for one process or for the whole system. */
interface InitialStateNote {
  readonly process: string | undefined;
  readonly text: string;
}

/**
 * Describes a trace's initial state, if the model has several, by the fields that vary: `{barrier false, written false}` for the
 * process `disk`.
 */
export function describeInitialState(trace: Trace): readonly InitialStateNote[] {
  const { starts = [], initial, processes } = trace;
  const common = starts.filter((field) => !processes.includes(field));
  const descriptions = common.map((field) =>
    field === 'network' && processes.length > 0
      ? describeInFlight(trace)
      : `${field} ${formatAbbreviated(initial[field] ?? null, MAX_VALUE_LENGTH)}`,
  );
  return [
    ...(descriptions.length === 0 ? [] : [{ process: undefined, text: descriptions.join(', ') }]),
    ...processes
      .filter((name) => starts.includes(name))
      .map((process) => {
        const { local, timers } = decodeProcess(initial[process]);
        return {
          process,
          text: [
            formatAbbreviated(local, MAX_VALUE_LENGTH),
            ...describeTimers(timers, trace.initialDraws?.[process]),
          ].join(', '),
        };
      }),
  ];
}

/** Describes the messages that are in flight initially. */
function describeInFlight(trace: Trace): string {
  const sent = messageLifetimes({ ...trace, steps: [] });
  return sent.length === 0
    ? 'no message in flight'
    : sent.map(({ from, to, message }) => `${from} → ${to}: ${formatMessage(message)}`).join(', ');
}
