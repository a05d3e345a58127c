import { type Json, stringifyForm } from '../../language/values/canonical.ts';
import { isList, isObject } from '../../language/values/shape.ts';
import type { MessageForm } from '../semantics/transition.ts';
import type { Lost, Trace, TraceStep } from './trace.ts';

/** One message from its sending to its removal from the network. */
export interface Journey {
  readonly from: string;
  readonly to: string;
  readonly message: MessageForm;
  /** The number of the step that sent the message or duplicated it; 0 if it was in flight initially. */
  readonly start: number;
  /** Whether a duplication by the network made it. */
  readonly isCopy: boolean;
  /** The numbers of the steps in which the network duplicated it. */
  readonly doubledAt: readonly number[];
  /** The step in which it arrived or was lost on its own; undefined if it is in flight at the end of the trace, or its connection ended. */
  readonly end: { readonly step: number; readonly how: 'deliver' | 'discard' | 'loss' } | undefined;
  /** The step that took it from the network since its connection ended. */
  readonly lostAt: number | undefined;
  /** Whether a cycle sends it and receives it in its next round. */
  readonly isForNextRound: boolean;
}

type Growing = { -readonly [Member in keyof Journey]: Journey[Member] };

/** The journeys of all messages of a trace, in the order of their start. */
export function journeysOf(trace: Trace): readonly Journey[] {
  const byStart: (readonly Growing[])[] = [initialJourneys(trace)];
  for (const [index, step] of trace.steps.entries()) {
    const number = index + 1;
    for (const { sentAt, ...one } of step.lost ?? []) {
      const lost = inFlight(byStart[sentAt] ?? [], one);
      if (lost !== undefined) lost.lostAt = number;
    }
    const copies = removeOrDuplicate(byStart[step.sentAt ?? -1] ?? [], step, number);
    const sent = step.sent.map(({ to, message }) =>
      begin(senderOf(step), to, message, number, false),
    );
    byStart.push([...copies, ...sent]);
  }
  const journeys = byStart.flat();
  const { loop } = trace;
  return loop === undefined
    ? journeys
    : journeys.map((one) => ({ ...one, isForNextRound: isForNextRound(one, journeys, loop) }));
}

/** Whether a message that a round of the cycle leaves in flight arrives in the next one: this round received an equal, older message. */
const isForNextRound = (
  { from, to, message, start, end }: Journey,
  journeys: readonly Journey[],
  loop: number,
): boolean =>
  end === undefined &&
  start > loop &&
  journeys.some(
    (one) =>
      one.start <= loop &&
      one.end !== undefined &&
      one.end.step > loop &&
      one.from === from &&
      one.to === to &&
      one.message.kind === message.kind,
  );

/** Ends the journey of the message that a step takes; or returns that of a copy. @param journeys those that began when the message was sent */
function removeOrDuplicate(
  journeys: readonly Growing[],
  { transition }: TraceStep,
  number: number,
): readonly Growing[] {
  if (!('message' in transition)) return [];
  const { kind, from, process, message } = transition;
  const taken = inFlight(journeys, { from, to: process, message });
  if (taken === undefined) return [];
  if (kind !== 'duplication') {
    taken.end = { step: number, how: kind };
    return [];
  }
  taken.doubledAt = [...taken.doubledAt, number];
  return [begin(from, process, message, number, true)];
}

/** The first journey of such a message that has not ended. */
const inFlight = (
  journeys: readonly Growing[],
  { from, to, message }: Omit<Lost, 'sentAt'>,
): Growing | undefined =>
  journeys.find(
    (one) =>
      one.end === undefined &&
      one.lostAt === undefined &&
      one.from === from &&
      one.to === to &&
      stringifyForm(one.message) === stringifyForm(message),
  );

const begin = (
  from: string,
  to: string,
  message: MessageForm,
  start: number,
  isCopy: boolean,
): Growing => ({
  from,
  to,
  message,
  start,
  isCopy,
  doubledAt: [],
  end: undefined,
  lostAt: undefined,
  isForNextRound: false,
});

/** The journeys of the messages that are in flight initially. */
const initialJourneys = ({ initial, processes }: Trace): readonly Growing[] =>
  // A plain system has no network, but its state may have a field of that name.
  (processes.length === 0 ? [] : messagesIn(initial['network'])).map(({ from, to, message }) =>
    begin(from, to, message, 0, false),
  );

/** The messages in the slot `network` of a state. */
export const messagesIn = (network: Json = []): readonly Omit<Lost, 'sentAt'>[] =>
  (isList(network) ? network : []).flatMap((one) => {
    const { from, to, message } = isObject(one) ? one : {};
    return isObject(message) && 'kind' in message
      ? [{ from: `${from}`, to: `${to}`, message: { ...message, kind: `${message['kind']}` } }]
      : [];
  });

const senderOf = ({ transition }: TraceStep): string =>
  'process' in transition ? transition.process : '';
