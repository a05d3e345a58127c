/** Finds the messages whose absence is part of a counterexample, so that reports and diagrams can show what did not happen. */

import { stringifyJson } from '../../language/values/canonical.ts';
import { uniqueBy } from '../../language/values/sort-by-key.ts';
import { laneOf } from '../semantics/transition-text.ts';
import { type MessageLifetime, messageLifetimes } from './message-lifetimes.ts';
import type { Trace, TraceStep } from './trace.ts';

/** More would push the last steps off the screen. */
const MAX_MESSAGES = 4;

/**
 * The messages that never arrive and that matter to the violation: the first of each kind to each process. Those that a step
 * receives or drops are not among them, because that step shows them.
 */
export function missingMessages(
  trace: Trace,
  lifetimes = messageLifetimes(trace),
): readonly MessageLifetime[] {
  const { property, outline } = trace;
  if (property.shows !== 'violation' || property.reason === '' || outline) return [];
  const keyOf = ({ from, to, message }: MessageLifetime) => stringifyJson([from, to, message]);
  const deliveries = lifetimes.filter(({ end }) => end?.how === 'deliver');
  // An equal message that arrives later, such as a retransmission, takes the place of a missing one.
  const arrivals = new Map(deliveries.map((sent) => [keyOf(sent), sent.end?.step]));
  const missing = lifetimes
    .filter(({ end, isCopy, arrivesNextIteration }) => !end && !isCopy && !arrivesNextIteration)
    .filter((sent) => (arrivals.get(keyOf(sent)) ?? 0) <= sent.start && matters(sent, trace));
  const firsts = uniqueBy(missing, ({ to, message }) => `${to} ${message.kind}`);
  return firsts.slice(0, MAX_MESSAGES);
}

/** Whether the verdict depends on which messages are in flight. The verdict on an infinite execution does, because of fairness. */
export const dependsOnNetwork = ({ property: { kind, reads = [] }, loop }: Trace): boolean =>
  loop !== undefined || kind === 'deadlock-free' || reads.includes('in flight');

/**
 * An undelivered message matters if the verdict depends on the network, or if its receiver crashes, proceeds without it, or is read by the
 * property. In a finite trace, a message of the last step has had no time to arrive.
 */
function matters({ to, start }: MessageLifetime, trace: Trace): boolean {
  const { steps, property, loop } = trace;
  if (start === steps.length && loop === undefined) return false;
  const isInvolved = ({ transition, changed, sent }: TraceStep, index: number) =>
    laneOf(transition) === to &&
    (transition.kind === 'crash' || (index >= start && (to in changed || sent.length > 0)));
  const isRead = property.reads?.some((path) => path.split('.')[0] === to);
  return isRead || dependsOnNetwork(trace) || steps.some(isInvolved);
}
