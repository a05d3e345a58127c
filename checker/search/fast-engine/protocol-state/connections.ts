/**
 * Connections in the fast engine. A process's end towards a peer is stored in its inbox, as a marker whose sender is that peer, and a
 * message of an ended connection has a tag in its envelope. An inbox thus holds whole `PeerChannel`s, and symmetry reduction permutes the ends
 * like messages.
 */

import { range } from '../../../language/collections.ts';
import { type Environment, isAmong } from '../../../language/spec/faults.ts';
import { combinationsOf } from '../../../language/values/combinations.ts';
import {
  type ChannelSetup,
  outputOf,
  PeerChannel,
  type ReplyRoute,
} from '../../semantics/channel.ts';
import {
  type ConnectionEnd,
  isUnconnected,
  mayPass,
  UNCONNECTED,
} from '../../semantics/connection-end.ts';
import { internCounter } from '../memo/intern-counter.ts';
import { secondOf } from '../memo/pair-interner.ts';
import { MARKER, type MessageBatch, type ProtocolValues } from './protocol-values.ts';

interface Marker {
  readonly kind: string;
  readonly end: ConnectionEnd;
  /** This repeats the status of the peer, so it adds no states. */
  readonly isPeerDown: boolean;
}

const ABSENT: Marker = { kind: MARKER, end: UNCONNECTED, isPeerDown: false };

/**
 * The news that a step has for a peer. With connections, a batch is the tuple of its sender, a signal, and either the envelopes of its sends
 * and closes or the index of one of the receiver's `PeerChannel.cuts`. That index is followed by 1 if the sender's own channel overflows.
 */
const SIGNALS = { up: 0, disconnect: 1, crash: 2 } as const;

/** The effect of a step on the network: the inbox of its process, the batches for other processes, and the number of messages lost. */
export interface Routing {
  readonly inbox: number;
  readonly others: readonly MessageBatch[];
  readonly lost: number;
}

/**
 * A slot with the number of ways in which a fault of one process can cut its messages to another. That is all that its steps need to know
 * of the other's inbox, so they are still memoised well.
 */
export interface CutSlot {
  readonly fault: 'crash' | 'disconnect';
  readonly from: number;
  readonly to: number;
  countIn(inbox: number): number;
}

/** The ends in an inbox other than the unconnected ones, each with the index of its peer, in that order. */
export const endsIn = (values: ProtocolValues, inbox: number) =>
  values.inboxes
    .markersOf(inbox)
    .map((entry) => [values.senderOf(entry), markerOf(values, entry).end] as const)
    .filter(([, end]) => !isUnconnected(end));

const markerOf = (values: ProtocolValues, entry: number | undefined): Marker =>
  entry === undefined ? ABSENT : { ...ABSENT, ...values.message(entry) };

/** A parameter named `cuts` has the values of the `cutSlots` from its process, in their order. An item of a channel is a message id. */
export class Connections {
  readonly cutSlots: readonly CutSlot[];
  /** See `Observations.hasOverflowed`. */
  hasOverflowed = false;
  readonly #values: ProtocolValues;
  readonly #environment: Environment;
  readonly #setups: readonly ChannelSetup<number>[];

  constructor(values: ProtocolValues, environment: Environment, isTracked: boolean) {
    const { budget, crashing } = environment;
    this.#values = values;
    this.#environment = environment;
    this.#setups = values.processes.map(({ role }) => ({
      environment,
      isTracked,
      hasHandler: role.onDisconnect !== undefined,
      keyOf: (message) => message,
    }));
    this.cutSlots = values.processes.flatMap(({ id, roleName }, from) =>
      this.#peersOf(from).flatMap((to) => [
        ...(budget.crash > 0 && isAmong(roleName, crashing)
          ? [this.#cutSlot('crash', from, to)]
          : []),
        ...(budget.disconnect > 0 && String(id) < String(values.process(to).id)
          ? [this.#cutSlot('disconnect', from, to)]
          : []),
      ]),
    );
  }

  #cutSlot(fault: CutSlot['fault'], from: number, to: number): CutSlot {
    const counts: number[] = [];
    const countIn = (inbox: number) =>
      (counts[inbox] ??= this.#channel(to, inbox, from).cuts(fault).length);
    return { fault, from, to, countIn };
  }

  /** @param isRestart whether every peer must learn that the process is up, even without a message */
  send(
    process: number,
    before: number,
    batches: readonly MessageBatch[],
    source?: ReplyRoute<number>,
    isRestart = false,
  ): Routing {
    let [inbox, lost] = [before, 0];
    const others = this.#peersOf(process).flatMap((peer) => {
      const batch = batches.find(({ to }) => to === peer);
      if (batch === undefined) return isRestart ? this.#batch(process, peer, 'up') : [];
      const { isPeerDown } = this.#marker(inbox, peer);
      const first = this.#channel(process, inbox, peer);
      let [channel, repliesTo] = [first, source?.peer === peer ? source.connection : undefined];
      const carried = this.#values.batches.tupleOf(batch.envelopes).filter((envelope) => {
        const output = this.#outputOf(envelope);
        const [after, arrives] = channel.perform(output, isPeerDown, repliesTo);
        channel = after;
        if (output === 'close') repliesTo = undefined;
        else if (!arrives) lost++;
        return arrives;
      });
      lost += first.queue.length - channel.queue.length;
      if (channel !== first) inbox = this.#withChannel(inbox, peer, channel);
      return isRestart || carried.length > 0 ? this.#batch(process, peer, 'up', carried) : [];
    });
    return { inbox, others, lost };
  }

  /** One routing for each choice of the messages that a crash keeps. Nothing is kept for a process that is down. */
  crashes(process: number, before: number, cuts: readonly number[]): readonly Routing[] {
    const inbox = this.#peersOf(process).reduce((current, peer) => {
      const { queue } = this.#channel(process, current, peer);
      return this.#withChannel(current, peer, { end: UNCONNECTED, queue });
    }, this.#values.inboxes.disconnected(before));
    const choices = this.#peersOf(process).map((peer) => {
      const batches = this.#cutsFor('crash', process, peer, cuts);
      return this.#marker(before, peer).isPeerDown ? batches.slice(0, 1) : batches;
    });
    return combinationsOf(choices).map((others) => ({ inbox, others, lost: 0 }));
  }

  /** The results of the fault `disconnect`. An open connection is listed for the process that has its cut slot. */
  breaks(process: number, before: number, cuts: readonly number[]) {
    return this.#peersOf(process).flatMap((peer) => {
      const channel = this.#channel(process, before, peer);
      const batches = channel.end.isOpen
        ? this.#cutsFor('disconnect', process, peer, cuts, channel.overflowsWhenCut)
        : [];
      const result = (cut: PeerChannel<number>, ...others: MessageBatch[]) => ({
        peer,
        inbox: this.#withChannel(before, peer, cut),
        others,
      });
      return [
        ...channel.cuts('disconnect').flatMap((cut) => batches.map((batch) => result(cut, batch))),
        ...channel.cutsOfClosed().map((cut) => result(cut)),
      ];
    });
  }

  /** A batch for each way in which a fault can cut the messages to a peer. */
  #cutsFor(
    fault: CutSlot['fault'],
    process: number,
    peer: number,
    cuts: readonly number[],
    overflows = false,
  ) {
    const index = this.cutSlots
      .filter(({ from }) => from === process)
      .findIndex((slot) => slot.fault === fault && slot.to === peer);
    return range(0, cuts[index] ?? 0).map((cut) =>
      this.#batch(process, peer, fault, [cut, Number(overflows)]),
    );
  }

  overtakes(process: number, before: number) {
    return this.#peersOf(process).flatMap((peer) => {
      const channel = this.#channel(process, before, peer).overtaken();
      return channel ? [{ peer, inbox: this.#withChannel(before, peer, channel) }] : [];
    });
  }

  notices(process: number, before: number) {
    return endsIn(this.#values, before).flatMap(([peer]) =>
      this.#channel(process, before, peer)
        .notices()
        .map(([details, after]) => ({
          peer,
          details,
          inbox: this.#withChannel(before, peer, after),
        })),
    );
  }

  /** Like `Inboxes.deliverable` in a FIFO network, with the messages that may pass an overtaken connection. */
  deliverable(inbox: number): readonly number[] {
    const values = this.#values;
    const all = values.inboxes.envelopesOf(inbox);
    const passes = (later: number, earlier: number) =>
      values.senderOf(later) !== values.senderOf(earlier) ||
      mayPass(values.tagOf(later), values.tagOf(earlier));
    return [...all.keys()].filter((position) =>
      all.slice(0, position).every((earlier) => passes(all[position]!, earlier)),
    );
  }

  without(process: number, inbox: number, position: number): number {
    const [peer, index] = this.#locate(inbox, position);
    return this.#withChannel(inbox, peer, this.#channel(process, inbox, peer).without(index));
  }

  read(
    process: number,
    inbox: number,
    position: number,
  ): readonly [inbox: number, source: ReplyRoute<number>] {
    const [peer, index] = this.#locate(inbox, position);
    const [channel, connection] = this.#channel(process, inbox, peer).read(index);
    return [this.#withChannel(inbox, peer, channel), { peer, connection }];
  }

  /** The sender of the message at a position of an inbox, and the message's position in its channel. */
  #locate(inbox: number, position: number): readonly [peer: number, index: number] {
    const senders = this.#values.inboxes
      .envelopesOf(inbox)
      .map((one) => this.#values.senderOf(one));
    const peer = senders[position]!;
    return [peer, senders.slice(0, position).filter((sender) => sender === peer).length];
  }

  /** Applies a batch of a `Routing` to the inbox of its receiver. */
  withSent(receiver: number, before: number, [from, signal, ...rest]: readonly number[]): number {
    const channelIn = (inbox: number) => this.#channel(receiver, inbox, from!);
    if (signal !== SIGNALS.up) {
      const isCrash = signal === SIGNALS.crash;
      if (rest[1] === 1 || channelIn(before).overflowsWhenCut) this.#noteOverflow();
      const cut = channelIn(before).cuts(isCrash ? 'crash' : 'disconnect')[rest[0]!]!;
      return this.#withChannel(before, from!, cut, isCrash);
    }
    return rest.reduce(
      (current, envelope) => {
        const output = this.#outputOf(envelope);
        const inbox = this.#withChannel(current, from!, channelIn(current).arrived(output));
        return output === 'close' ? inbox : this.#values.inboxes.withSent(inbox, [envelope]);
      },
      this.#withChannel(before, from!, channelIn(before), false),
    );
  }

  /** Counts as a new value, so that a resumed `--disk` search repeats the call. */
  #noteOverflow(): void {
    if (!this.hasOverflowed) internCounter.count++;
    this.hasOverflowed = true;
  }

  /** Opens the connections of a process in an initial state. @param sent the first messages of each process */
  openInitial(process: number, inbox: number, sent: readonly (readonly MessageBatch[])[]): number {
    const incoming = sent.flatMap((batches, from) =>
      batches.filter(({ to }) => to === process).map(({ envelopes }) => ({ to: from, envelopes })),
    );
    // No connection has ended yet, so a message opens both ends alike.
    return this.send(process, this.send(process, inbox, incoming).inbox, sent[process]!).inbox;
  }

  /** Interns nothing, so `--disk` need not log the calls of `CutSlot.countIn`. */
  #channel(process: number, inbox: number, peer: number): PeerChannel<number> {
    const values = this.#values;
    const queue = values.inboxes
      .envelopesOf(inbox)
      .filter((envelope) => values.senderOf(envelope) === peer)
      .map((envelope) => ({
        item: secondOf(values.envelopes, envelope),
        needsConnection: this.#outputOf(envelope) === 'connection message',
        ended: values.tagOf(envelope),
      }));
    return new PeerChannel(this.#setups[process]!, this.#marker(inbox, peer).end, queue);
  }

  /** @param isPeerDown the new status of the peer, if the step reveals it */
  #withChannel(
    inbox: number,
    peer: number,
    { end, queue }: Pick<PeerChannel<number>, 'end' | 'queue'>,
    isPeerDown = this.#marker(inbox, peer).isPeerDown,
  ): number {
    const values = this.#values;
    const entries = queue.map(({ item, ended }) => values.tagged(peer, item, ended));
    const marker: Marker = { kind: MARKER, end, isPeerDown };
    if (isPeerDown || !isUnconnected(end))
      entries.push(values.envelopeOf(values.name, peer, marker));
    return values.inboxes.withChannel(inbox, peer, entries);
  }

  #marker(inbox: number, peer: number): Marker {
    const values = this.#values;
    const entry = values.inboxes.markersOf(inbox).find((one) => values.senderOf(one) === peer);
    return markerOf(values, entry);
  }

  #batch(from: number, to: number, signal: keyof typeof SIGNALS, rest: readonly number[] = []) {
    return { to, envelopes: this.#values.batches.idOf([from, SIGNALS[signal], ...rest]) };
  }

  #peersOf(process: number): readonly number[] {
    return [...this.#values.processes.keys()].filter((peer) => peer !== process);
  }

  #outputOf(envelope: number) {
    return outputOf(this.#environment, this.#values.message(envelope));
  }
}
