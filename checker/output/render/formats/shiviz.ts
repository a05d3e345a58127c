import { mergeWith } from 'immutable';
import { escapeInvisible } from '../../../language/values/escape.ts';
import { describeEvent } from '../../../search/semantics/transition-text.ts';
import {
  type DisplayStep,
  displayStepsOf,
  effectsOf,
} from '../../../search/trace/display-steps.ts';
import type { Trace } from '../../../search/trace/trace.ts';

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
  const now = new Map<string, Clock>();
  const events = displayStepsOf(trace).map((scene) => {
    const host = hostOf(trace, scene);
    const isShared = trace.processes.length === 0;
    const sent = (isShared ? clocks.at(-1) : clocks[(scene.received?.start ?? 0) - 1]) ?? {};
    const clock = ticked(merged(now.get(host) ?? {}, sent), host);
    clocks.push(clock);
    now.set(host, clock);
    return `${textOf(scene)}\n${host} ${JSON.stringify(clock)}\n`;
  });
  return `${EVENT}\n\n${events.join('')}`;
}

function hostOf({ processes, spec }: Trace, { transition, lane }: DisplayStep): string {
  const isOnTheWay = transition.kind === 'loss' || transition.kind === 'duplication';
  const whole = processes.length === 0 ? spec : 'network';
  // ShiViz ends a host name at whitespace.
  return escapeInvisible((isOnTheWay ? undefined : lane) ?? whole).replaceAll(/\s/g, '_');
}

const ticked = (clock: Clock, host: string): Clock => ({
  ...clock,
  [host]: (clock[host] ?? 0) + 1,
});

const merged = (one: Clock, other: Clock): Clock =>
  mergeWith((old, now) => Math.max(Number(old), Number(now)), one, other);

/** A step on one line. */
function textOf(scene: DisplayStep): string {
  const { number, transition } = scene;
  const effects = effectsOf(scene).join(', ');
  return escapeInvisible(
    `${number}. ${describeEvent(transition)}${effects === '' ? '' : `: ${effects}`}`,
  );
}
