/** Follows each message of a trace from its sending to its delivery or loss, so that reports and diagrams can show both, or that it never arrives. */

import { areEqualJson, type Json, stringifyJson } from '../../language/values/canonical.ts';
import { isJsonObject, isList } from '../../language/values/json.ts';
import { uniqueBy } from '../../language/values/sort-by-key.ts';
import { attemptedStep, type MessageJson } from '../../search/semantics/transition.ts';
import { laneOf } from '../../search/semantics/transition-text.ts';
import type { LostMessage, Trace, TraceStep } from '../../search/trace/trace.ts';

/** The lifetime of one message, from its sending to its removal from the network. */
export interface MessageLifetime {
  readonly from: string;
  readonly to: string;
  readonly message: MessageJson;
  /** The number of the step that sent the message or duplicated it; 0 if it was in flight initially. */
  readonly start: number;
  /** Whether it is a duplicate that the network created. */
  readonly isCopy: boolean;
  /** The numbers of the steps in which the network duplicated it. */
  readonly duplicatedAt: readonly number[];
  /** The step in which it arrived or was lost on its own; undefined if it is in flight at the end of the trace, or has `lostAt`. */
  readonly end: { readonly step: number; readonly how: 'deliver' | 'discard' | 'loss' } | undefined;
  /** The step that dropped it as a side effect: see `lost` in `TraceStep`. */
  readonly lostAt: number | undefined;
  /** As in `LostMessage`. */
  readonly isRepeat?: boolean;
  readonly isUndeliverable?: boolean;
  /** Whether it is sent in one iteration of a cycle and received in the next. */
  readonly arrivesNextIteration: boolean;
}

type MutableLifetime = { -readonly [Member in keyof MessageLifetime]: MessageLifetime[Member] };

/** The lifetimes of all messages of a trace, in the order of sending. */
export function messageLifetimes(trace: Trace): readonly MessageLifetime[] {
  const byStart: (readonly MutableLifetime[])[] = [initialLifetimes(trace)];
  for (const [index, step] of trace.steps.entries()) {
    const number = index + 1;
    const copies = removeOrDuplicate(byStart[step.sentAt ?? -1] ?? [], step, number);
    const sent = step.sent.map(({ to, message }) =>
      createLifetime(laneOf(step.transition) ?? '', to, message, number, false),
    );
    byStart.push([...copies, ...sent]);
    for (const { sentAt, isRepeat, isUndeliverable, ...envelope } of step.lost ?? []) {
      const lost = findInFlight(byStart[sentAt] ?? [], envelope);
      if (lost !== undefined) Object.assign(lost, { lostAt: number, isRepeat, isUndeliverable });
    }
  }
  const lifetimes = byStart.flat();
  const { loop, rises } = trace;
  return loop === undefined
    ? lifetimes
    : lifetimes.map((lifetime) => ({
        ...lifetime,
        arrivesNextIteration: arrivesNextIteration(lifetime, lifetimes, loop, rises !== undefined),
      }));
}

/**
 * Whether a message that one iteration of the cycle leaves in flight arrives in the next, as an equal message did in this one.
 * @param isRising whether the numbers in messages rise with each iteration, so that only their kinds are compared
 */
const arrivesNextIteration = (
  { from, to, message, start, end, lostAt }: MessageLifetime,
  lifetimes: readonly MessageLifetime[],
  loop: number,
  isRising: boolean,
): boolean =>
  end === undefined &&
  lostAt === undefined &&
  start > loop &&
  lifetimes.some(
    (earlier) =>
      earlier.start <= loop &&
      earlier.end?.how === 'deliver' &&
      earlier.end.step > loop &&
      earlier.from === from &&
      earlier.to === to &&
      (isRising ? earlier.message.kind === message.kind : areEqualJson(earlier.message, message)),
  );

/**
 * Ends the lifetime of the message that a step consumes, or returns that of its duplicate.
 * @param lifetimes the messages that were sent in the same step as it
 */
function removeOrDuplicate(
  lifetimes: readonly MutableLifetime[],
  step: TraceStep,
  number: number,
): readonly MutableLifetime[] {
  const transition = attemptedStep(step.transition);
  if (!('message' in transition)) return [];
  const { kind, from, process, message } = transition;
  const consumed = findInFlight(lifetimes, { from, to: process, message });
  if (consumed === undefined) return [];
  if (kind !== 'duplication') {
    consumed.end = { step: number, how: kind };
    return [];
  }
  consumed.duplicatedAt = [...consumed.duplicatedAt, number];
  return [createLifetime(from, process, message, number, true)];
}

/** The first equal message that is still in flight. */
const findInFlight = (
  lifetimes: readonly MutableLifetime[],
  { from, to, message }: Omit<LostMessage, 'sentAt'>,
): MutableLifetime | undefined =>
  lifetimes.find(
    (lifetime) =>
      lifetime.end === undefined &&
      lifetime.lostAt === undefined &&
      lifetime.from === from &&
      lifetime.to === to &&
      areEqualJson(lifetime.message, message),
  );

const createLifetime = (
  from: string,
  to: string,
  message: MessageJson,
  start: number,
  isCopy: boolean,
): MutableLifetime => ({
  from,
  to,
  message,
  start,
  isCopy,
  duplicatedAt: [],
  end: undefined,
  lostAt: undefined,
  arrivesNextIteration: false,
});

/** The lifetimes of the messages that are in flight initially. */
const initialLifetimes = ({ initial, processes }: Trace): readonly MutableLifetime[] =>
  // A state-machine model has no network, but its state may have a field of that name.
  (processes.length === 0 ? [] : messagesIn(initial['network'])).map(({ from, to, message }) =>
    createLifetime(from, to, message, 0, false),
  );

/** The messages in the entry `network` of a state. */
export const messagesIn = (network: Json = []): readonly Omit<LostMessage, 'sentAt'>[] =>
  (isList(network) ? network : []).flatMap((envelope) => {
    const { from, to, message } = isJsonObject(envelope) ? envelope : {};
    return isJsonObject(message) && 'kind' in message
      ? [{ from: `${from}`, to: `${to}`, message: { ...message, kind: `${message['kind']}` } }]
      : [];
  });

/** Whether a message is lost as a side effect of a step, without an equal one taking its place. */
export const isLost = ({ start, lostAt, isRepeat, isUndeliverable }: MessageLifetime): boolean =>
  lostAt !== undefined && (lostAt > start || isUndeliverable || !isRepeat);

/** More missing messages would push the last steps off the screen. */
const MAX_MISSING = 4;

/**
 * The messages that have not arrived and that matter to the violation: the first of each kind to each process. Those that a step
 * receives or drops are not among them, because that step shows them.
 */
export function missingMessages(
  trace: Trace,
  lifetimes = messageLifetimes(trace),
): readonly MessageLifetime[] {
  const { property, outline } = trace;
  if (property.shows !== 'violation' || property.reason === '' || outline) return [];
  const keyOf = ({ from, to, message }: MessageLifetime) => stringifyJson([from, to, message]);
  const deliveries = lifetimes
    .filter(({ end }) => end?.how === 'deliver')
    .sort((a, b) => a.end!.step - b.end!.step);
  // An equal message that arrives later, such as a retransmission, takes the place of a missing one.
  const arrivals = new Map(deliveries.map((sent) => [keyOf(sent), sent.end?.step]));
  const missing = lifetimes
    .filter(({ from, to }) => from !== trace.adversary && to !== trace.adversary)
    .filter((sent) => !sent.end && !sent.isCopy && !sent.isRepeat && !sent.arrivesNextIteration)
    .filter((sent) => (arrivals.get(keyOf(sent)) ?? 0) <= sent.start && matters(sent, trace));
  const firsts = uniqueBy(missing, ({ to, message }) => `${to} ${message.kind}`);
  return firsts.slice(0, MAX_MISSING);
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
