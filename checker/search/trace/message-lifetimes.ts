/** Follows each message of a trace from its sending to its delivery or loss, so that reports and sequence diagrams can connect the two. */

import { areEqualJson, type Json } from '../../language/values/canonical.ts';
import { isList, isObject } from '../../language/values/json.ts';
import type { MessageJson } from '../semantics/transition.ts';
import { laneOf } from '../semantics/transition-text.ts';
import type { LostMessage, Trace, TraceStep } from './trace.ts';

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
  /** The step in which it arrived or was lost on its own; undefined if it is in flight at the end of the trace, or its connection ended. */
  readonly end: { readonly step: number; readonly how: 'deliver' | 'discard' | 'loss' } | undefined;
  /** The step that removed it from the network because its connection ended. */
  readonly lostAt: number | undefined;
  /** Whether it is sent in one iteration of a cycle and received in the next. */
  readonly arrivesNextIteration: boolean;
}

type MutableLifetime = { -readonly [Member in keyof MessageLifetime]: MessageLifetime[Member] };

/** The lifetimes of all messages of a trace, in the order of sending. */
export function messageLifetimes(trace: Trace): readonly MessageLifetime[] {
  const byStart: (readonly MutableLifetime[])[] = [initialLifetimes(trace)];
  for (const [index, step] of trace.steps.entries()) {
    const number = index + 1;
    for (const { sentAt, ...envelope } of step.lost ?? []) {
      const lost = findInFlight(byStart[sentAt] ?? [], envelope);
      if (lost !== undefined) lost.lostAt = number;
    }
    const copies = removeOrDuplicate(byStart[step.sentAt ?? -1] ?? [], step, number);
    const sent = step.sent.map(({ to, message }) =>
      createLifetime(laneOf(step.transition) ?? '', to, message, number, false),
    );
    byStart.push([...copies, ...sent]);
  }
  const lifetimes = byStart.flat();
  const { loop } = trace;
  return loop === undefined
    ? lifetimes
    : lifetimes.map((lifetime) => ({
        ...lifetime,
        arrivesNextIteration: arrivesNextIteration(lifetime, lifetimes, loop),
      }));
}

/**
 * Whether a message that one iteration of the cycle leaves in flight arrives in the next, as an older message of its kind did in this one.
 */
const arrivesNextIteration = (
  { from, to, message, start, end }: MessageLifetime,
  lifetimes: readonly MessageLifetime[],
  loop: number,
): boolean =>
  end === undefined &&
  start > loop &&
  lifetimes.some(
    (earlier) =>
      earlier.start <= loop &&
      earlier.end !== undefined &&
      earlier.end.step > loop &&
      earlier.from === from &&
      earlier.to === to &&
      earlier.message.kind === message.kind,
  );

/**
 * Ends the lifetime of the message that a step consumes, or returns that of its duplicate.
 * @param lifetimes the messages that were sent in the same step as it
 */
function removeOrDuplicate(
  lifetimes: readonly MutableLifetime[],
  { transition }: TraceStep,
  number: number,
): readonly MutableLifetime[] {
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
    const { from, to, message } = isObject(envelope) ? envelope : {};
    return isObject(message) && 'kind' in message
      ? [{ from: `${from}`, to: `${to}`, message: { ...message, kind: `${message['kind']}` } }]
      : [];
  });
