import { mergeWith } from 'immutable';
import { escapeInvisible } from '../../../language/values/escape.ts';
import { describeTransitionEvent } from '../../../search/semantics/transition-text.ts';
import type { Trace } from '../../../search/trace/trace.ts';
import { type DisplayStep, displayStepsOf } from '../../display/display-steps.ts';
import { briefLinesOf } from '../../display/step-lines.ts';

/** The regular expression by which ShiViz reads an event: its text, its host and its vector clock. */
const EVENT = '(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})';

/** The number of events of each host that an event comes after, itself included. */
type Clock = Readonly<Record<string, number>>;

/**
 * Exports a trace as a log for the visualiser ShiViz, which orders events by vector clocks. The first two lines are the pattern that parses
 * the log. Network and global transitions are events of the host `network`. The processes of a state-machine model share their state, so
 * there each event comes after the previous one.
 */
export function traceToShiViz(trace: Trace): string {
  const clocks: Clock[] = [];
  const hostClocks = new Map<string, Clock>();
  const events = displayStepsOf(trace).map((step) => {
    const host = hostOf(trace, step);
    const isShared = trace.processes.length === 0;
    const senderClock = (isShared ? clocks.at(-1) : clocks[(step.received?.start ?? 0) - 1]) ?? {};
    const clock = tick(mergeClocks(hostClocks.get(host) ?? {}, senderClock), host);
    clocks.push(clock);
    hostClocks.set(host, clock);
    return `${eventLine(step)}\n${host} ${JSON.stringify(clock)}\n`;
  });
  return `${EVENT}\n\n${events.join('')}`;
}

function hostOf({ processes, spec }: Trace, { transition, lane }: DisplayStep): string {
  const isInNetwork = transition.kind === 'loss' || transition.kind === 'duplication';
  const globalHost = processes.length === 0 ? spec : 'network';
  // ShiViz ends a host name at whitespace.
  return escapeInvisible((isInNetwork ? undefined : lane) ?? globalHost).replaceAll(/\s/g, '_');
}

const tick = (clock: Clock, host: string): Clock => ({ ...clock, [host]: (clock[host] ?? 0) + 1 });

const mergeClocks = (a: Clock, b: Clock): Clock =>
  mergeWith((old, now) => Math.max(Number(old), Number(now)), a, b);

/** A step on one line. */
function eventLine(step: DisplayStep): string {
  const { number, transition } = step;
  const effects = briefLinesOf(step)
    .map(({ text }) => text)
    .join(', ');
  return escapeInvisible(
    `${number}. ${describeTransitionEvent(transition)}${effects === '' ? '' : `: ${effects}`}`,
  );
}
