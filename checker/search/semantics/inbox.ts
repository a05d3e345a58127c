/** The network in the reference semantics: the messages in flight to one process, under the spec's ordering, merging and capacity. */

import type { Envelope } from '../../language/model/subject.ts';
import { type Environment, isAmong } from '../../language/spec/faults.ts';
import { canonicalKey } from '../../language/values/canonical-key.ts';
import { sortedBy } from '../../language/values/sort-by-key.ts';

/**
 * Sorts an inbox, so that equal states are equal values: in a FIFO network by sender, else by sender and message. Messages with the same
 * sort key stay in the order of sending.
 */
export const sortInbox = (
  { network }: Environment,
  messages: readonly Envelope[],
): readonly Envelope[] =>
  sortedBy(
    ({ from, message }) => (network === 'fifo' ? String(from) : canonicalKey([from, message])),
    messages,
  );

/**
 * Adds messages to an inbox, in order. A network that merges equal messages drops a message that is already in flight, and a full channel
 * drops every new message.
 */
export function withSent(
  environment: Environment,
  inbox: readonly Envelope[],
  sent: readonly Envelope[],
): readonly Envelope[] {
  const result = [...inbox];
  for (const envelope of sent)
    if (!isInFlight(environment, result, envelope) && !isFull(environment, result, envelope))
      result.push(envelope);
  return result.length === inbox.length ? inbox : sortInbox(environment, result);
}

function isInFlight(
  { network, equalMessages }: Environment,
  inbox: readonly Envelope[],
  { from, message }: Envelope,
): boolean {
  if (equalMessages === 'kept') return false;
  const channel = inbox.filter((queued) => queued.from === from);
  const compared = network === 'fifo' ? channel.slice(-1) : channel;
  return compared.some((queued) => canonicalKey(queued.message) === canonicalKey(message));
}

/** Whether the channel from a message's sender has reached its capacity. */
export const isFull = (
  { capacity }: Environment,
  inbox: readonly Envelope[],
  { from }: Envelope,
): boolean =>
  capacity !== Infinity && inbox.filter((queued) => queued.from === from).length >= capacity;

/** Whether a message is lost in a crash of its sender or receiver. */
export const isOverConnection = (
  { connections }: Environment,
  { message }: Pick<Envelope, 'message'>,
): boolean => isAmong(message.kind, connections);
