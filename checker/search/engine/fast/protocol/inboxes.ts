import type { Environment } from '../../../../language/spec/faults.ts';
import { TupleInterner } from '../memo/tuple-interner.ts';

/** The settings of the network that determine the content and the order of inboxes. */
type Network = Pick<Environment, 'network' | 'equalMessages' | 'capacity'>;

/**
 * The messages waiting for a process, as interned tuples of envelope ids. An unordered network sorts them by id, so
 * that equal multisets are one tuple. A FIFO network sorts them by sender, each sender's messages in sending order.
 */
export class Inboxes {
  readonly #tuples = new TupleInterner();
  readonly #network: Network;
  readonly #senderOf: (envelope: number) => number;
  readonly #isOverConnection: (envelope: number) => boolean;

  /** @param isOverConnection whether a message is lost in a crash of its sender or receiver */
  constructor(
    network: Network,
    senderOf: (envelope: number) => number,
    isOverConnection: (envelope: number) => boolean = () => false,
  ) {
    this.#network = network;
    this.#senderOf = senderOf;
    this.#isOverConnection = isOverConnection;
  }

  /** The inbox without messages. */
  readonly empty = 0;

  envelopesOf(inbox: number): readonly number[] {
    return this.#tuples.tupleOf(inbox);
  }

  /** The places in an inbox that may be delivered next. */
  deliverable(inbox: number): readonly number[] {
    if (this.#network.network === 'unordered') return this.distinct(inbox);
    return places(
      this.envelopesOf(inbox),
      (one, before) => this.#senderOf(one) !== this.#senderOf(before),
    );
  }

  /** The inbox without the messages sent over connections: from one process, or from all. */
  disconnected(inbox: number, from?: number): number {
    return this.#tuples.idOf(
      this.envelopesOf(inbox).filter(
        (one) =>
          (from !== undefined && this.#senderOf(one) !== from) || !this.#isOverConnection(one),
      ),
    );
  }

  /** The inbox without the messages of some senders, given as bits. */
  withoutSenders(inbox: number, senders: number): number {
    return this.#tuples.idOf(
      this.envelopesOf(inbox).filter((one) => (senders & (1 << this.#senderOf(one))) === 0),
    );
  }

  /** The places whose message may be lost or duplicated: the first of each run of equal messages. */
  distinct(inbox: number): readonly number[] {
    return places(this.envelopesOf(inbox), (one, before) => one !== before);
  }

  without(inbox: number, place: number): number {
    return this.#tuples.idOf(this.envelopesOf(inbox).toSpliced(place, 1));
  }

  /** The inbox with the message at a place duplicated; the same if its channel is full. */
  duplicated(inbox: number, place: number): number {
    const envelopes = this.envelopesOf(inbox);
    if (this.#isFull(inbox, envelopes[place]!)) return inbox;
    if (this.#network.network === 'unordered') return this.#with(inbox, envelopes[place]!);
    return this.#tuples.idOf(envelopes.toSpliced(place, 0, envelopes[place]!));
  }

  /**
   * The inbox after these envelopes are sent to it, in this order, or after the end of connections, see `MessageBatch`. Drops the same
   * messages as `withSent` in `semantics/inbox.ts`.
   */
  withSent(inbox: number, sent: readonly number[]): number {
    if (sent[0]! < 0) return this.disconnected(inbox, -1 - sent[0]!);
    const { equalMessages, capacity } = this.#network;
    if (equalMessages === 'kept' && capacity === Infinity) return this.with(inbox, sent);
    return sent.reduce(
      (before, one) =>
        this.#isOnItsWay(before, one) || this.#isFull(before, one)
          ? before
          : this.#with(before, one),
      inbox,
    );
  }

  #isOnItsWay(inbox: number, one: number): boolean {
    const { network, equalMessages } = this.#network;
    if (equalMessages === 'kept') return false;
    return network === 'fifo'
      ? this.#channel(inbox, one).at(-1) === one
      : this.envelopesOf(inbox).includes(one);
  }

  #isFull(inbox: number, one: number): boolean {
    const { capacity } = this.#network;
    return capacity !== Infinity && this.#channel(inbox, one).length >= capacity;
  }

  /** The messages in flight from the sender of an envelope, in the order of sending. */
  #channel(inbox: number, one: number): readonly number[] {
    const sender = this.#senderOf(one);
    return this.envelopesOf(inbox).filter((other) => this.#senderOf(other) === sender);
  }

  /** The inbox with these envelopes added, in this order. */
  with(inbox: number, sent: readonly number[]): number {
    return sent.reduce((before, one) => this.#with(before, one), inbox);
  }

  #with(inbox: number, one: number): number {
    const envelopes = this.envelopesOf(inbox);
    const rank = this.#rankOf(one);
    const place = envelopes.findLastIndex((other) => this.#rankOf(other) <= rank) + 1;
    return this.#tuples.idOf(envelopes.toSpliced(place, 0, one));
  }

  #rankOf(envelope: number): number {
    return this.#network.network === 'unordered' ? envelope : this.#senderOf(envelope);
  }
}

/** The places at which a run begins; `starts` compares each envelope with the one before. */
function places(
  envelopes: readonly number[],
  starts: (one: number, before: number) => boolean,
): readonly number[] {
  const found: number[] = [];
  for (let place = 0; place < envelopes.length; place++)
    if (place === 0 || starts(envelopes[place]!, envelopes[place - 1]!)) found.push(place);
  return found;
}
