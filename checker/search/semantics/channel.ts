/** The rules for connections, which both engines use. `docs/reference/semantics.md` states them in prose. */

import { groupBy, range } from '../../language/collections.ts';
import { isClose, type Message } from '../../language/model/effects.ts';
import { hasEndlessBreaks } from '../../language/spec/connections.ts';
import type { Environment } from '../../language/spec/faults.ts';
import { combinationsOf } from '../../language/values/combinations.ts';
import type { ConnectionEnd, EndedConnection, NoticeDetails } from './connection-end.ts';
import { isOverConnection } from './inbox.ts';

/** A message in a channel. `item` is the engine's own representation of it. */
export interface Queued<Item> {
  readonly item: Item;
  readonly needsConnection: boolean;
  readonly ended: EndedConnection | undefined;
}

/** The facts about a channel that never change. */
export interface ChannelSetup<Item> {
  readonly environment: Environment;
  /** Whether states record which connections are open: see `tracksConnections`. */
  readonly isTracked: boolean;
  /** Whether the process has `onDisconnect`. */
  readonly hasHandler: boolean;
  /** Equal for equal messages. */
  keyOf(item: Item): unknown;
}

/** The kinds of output that a step can address to the peer. */
export type OutputKind = 'close' | 'connection message' | 'other message';

export function outputOf(environment: Environment, message: Message): OutputKind {
  if (isClose({ message })) return 'close';
  return isOverConnection(environment, { message }) ? 'connection message' : 'other message';
}

/** The sender of the message that a step handles, and its connection as `PeerChannel.read` gives it. */
export interface ReplyRoute<Peer> {
  readonly peer: Peer;
  readonly connection: EndedConnection | undefined;
}

type Test = (queued: Queued<unknown>) => boolean;

const isOnOpen: Test = ({ needsConnection, ended }) => needsConnection && !ended;
const isOnCurrent: Test = ({ ended }) => ended?.use === 'current';

/**
 * One process's side of its connections to one peer: its end of them, and the messages in flight from the peer. No rule reads both sides
 * of a pair, which lets the fast engine memoise each by itself. A channel is immutable.
 */
export class PeerChannel<Item> {
  readonly #setup: ChannelSetup<Item>;
  readonly end: ConnectionEnd;
  /** In a FIFO network, the oldest message comes first. */
  readonly queue: readonly Queued<Item>[];

  constructor(setup: ChannelSetup<Item>, end: ConnectionEnd, queue: readonly Queued<Item>[]) {
    this.#setup = setup;
    this.end = end;
    this.queue = queue;
  }

  without(position: number): PeerChannel<Item> {
    return this.#with({}, this.queue.toSpliced(position, 1));
  }

  /**
   * The process reads a message, which moves it to that message's connection unless it is on a newer one.
   * @returns also the connection to which replies go, if it has ended. Its number is 0 if it has no messages left
   */
  read(position: number): readonly [PeerChannel<Item>, EndedConnection | undefined] {
    const { needsConnection, ended: before } = this.queue[position]!;
    const moved = needsConnection && this.#setup.hasHandler ? this.#reading(before) : this;
    const { ended } = moved.queue[position]!;
    const isLast = moved.queue.filter(isOn(ended?.number)).length === 1;
    return [moved.without(position), ended && isLast ? { ...ended, number: 0 } : ended];
  }

  #reading(source: EndedConnection | undefined): PeerChannel<Item> {
    const { isStale, superseded } = this.end;
    if (source?.use === 'passed')
      return this.#with(
        { superseded: superseded + 1 },
        this.#retagged(source.number, { use: 'left' }),
      );
    if (!isStale || (source && source.use !== 'ahead')) return this;
    const number = source?.number ?? Infinity;
    const useOf = (other: EndedConnection): EndedConnection['use'] => {
      if (other.use === 'current') return 'left';
      if (other.use !== 'ahead' || other.number > number) return other.use;
      return other.number === number ? 'current' : 'passed';
    };
    return this.#with(
      { isStale: source !== undefined, isClosed: false, superseded: superseded + 1 },
      mapTags(this.queue, (other) => ({ ...other, use: useOf(other) })),
    );
  }

  /**
   * The process sends or closes.
   * @param source the second result of `read`, if the step handles a message from the peer and has not closed its connection
   * @returns also whether the output reaches the peer
   */
  perform(
    output: OutputKind,
    isPeerDown: boolean,
    source?: EndedConnection,
  ): readonly [PeerChannel<Item>, boolean] {
    if (output === 'other message') return [this, true];
    if (output === 'close') return [this.#closed(source), !source && this.#isWorking];
    if (source) return [this, false];
    const channel = this.#sending(isPeerDown);
    return [channel, channel.#isWorking];
  }

  /** The effect of an output of the peer on the connections. The caller then adds the message, if it is one. */
  arrived(output: OutputKind): PeerChannel<Item> {
    if (output === 'other message') return this;
    return output === 'close' ? this.#ended(true) : this.#opened();
  }

  /** Whether the process is on an open connection. If that is not recorded, no step depends on it. */
  get #isWorking(): boolean {
    return !this.#setup.isTracked || (this.end.isOpen && !this.end.isStale);
  }

  /** A connection to a process that is down ends as soon as it is opened. */
  #sending(isPeerDown: boolean): PeerChannel<Item> {
    const channel = this.end.isClosed ? this.#movedOn(1) : this;
    if (channel.end.isStale || !this.#setup.isTracked) return channel;
    return isPeerDown ? channel.#opened().#ended(false) : channel.#opened();
  }

  #closed(source: EndedConnection | undefined): PeerChannel<Item> {
    const dropping = (test: Test) => this.queue.filter((queued) => !test(queued));
    if (source && source.use !== 'current') return this.#with({}, dropping(isOn(source.number)));
    if (this.end.isStale) return this.#with({ isClosed: true }, dropping(isOnCurrent));
    const ended = this.#with({}, dropping(isOnOpen)).#ended(false);
    return ended.#with({ isClosed: ended.end.isStale });
  }

  /** The process leaves the ended connection that it is on, for the oldest newer one. @param owed the notices that this leaves pending */
  #movedOn(owed: 0 | 1): PeerChannel<Item> {
    const next = this.queue.find(({ ended }) => ended?.use === 'ahead')?.ended;
    return this.#with(
      { isStale: next !== undefined, isClosed: false, superseded: this.end.superseded + owed },
      this.#retagged(next?.number, { use: 'current' }),
    );
  }

  #opened(): PeerChannel<Item> {
    return this.end.isOpen || !this.#setup.isTracked ? this : this.#with({ isOpen: true });
  }

  /** The open connection, if there is one, ends with all its messages. */
  #ended(isClosed: boolean): PeerChannel<Item> {
    const { hasHandler, environment } = this.#setup;
    const { isOpen, isStale } = this.end;
    // An unordered network has no use for the order of connections. `#with` numbers the others.
    const number = environment.network === 'fifo' ? Infinity : 1;
    const use = hasHandler && !isStale ? 'current' : 'ahead';
    const ended = { number, isClosed, isOvertaken: false, use } as const;
    return this.#with(
      { isOpen: false, isStale: isStale || (isOpen && hasHandler) },
      this.queue.map((queued) => (isOnOpen(queued) ? { ...queued, ended } : queued)),
    );
  }

  /** Whether a fault must drop messages that a finite budget could keep. With unlimited faults, ended connections would pile up forever. */
  get overflowsWhenCut(): boolean {
    return (
      hasEndlessBreaks(this.#setup.environment) &&
      this.queue.some(({ ended }) => ended) &&
      this.queue.some(isOnOpen)
    );
  }

  /** The possible results of a crash of the peer, or of a break of the open connection. The first keeps no message. */
  cuts(fault: 'crash' | 'disconnect'): readonly PeerChannel<Item>[] {
    const { overflowsWhenCut } = this;
    const channel = this.#with(
      {},
      this.queue.filter((queued) => !(overflowsWhenCut && isOnOpen(queued))),
    );
    return channel
      .#prefixes(fault === 'crash' ? ({ needsConnection }) => needsConnection : isOnOpen)
      .map((kept) => kept.#ended(false));
  }

  /** The possible results of a break of a connection that the peer has closed, and that has unread messages. */
  cutsOfClosed(): readonly PeerChannel<Item>[] {
    return numbersIn(this.queue, ({ isClosed }) => isClosed).flatMap((number) =>
      this.#prefixes(isOn(number)),
    );
  }

  /** Keeps any prefix of each connection's messages among those that are hit. In an unordered network, any subset is a prefix. */
  #prefixes(isHit: Test): readonly PeerChannel<Item>[] {
    const { environment, keyOf } = this.#setup;
    const groups = groupBy(this.queue.filter(isHit), ({ item, ended }) =>
      environment.network === 'fifo' ? ended?.number : keyOf(item),
    );
    const suffixes = Array.from(groups.values(), (group) =>
      range(0, group.length + 1).map((length) => group.slice(length)),
    );
    return combinationsOf(suffixes).map((parts) => {
      const lost = parts.flat();
      return this.#with(
        {},
        this.queue.filter((queued) => !lost.includes(queued)),
      );
    });
  }

  /** The result of the fault `overtake`; undefined unless an ended connection holds up a message of a newer one. */
  overtaken(): PeerChannel<Item> | undefined {
    const [number] = numbersIn(this.queue, ({ isOvertaken }) => !isOvertaken);
    const newest = this.queue.findLast(({ needsConnection }) => needsConnection);
    return number === undefined || newest?.ended?.number === number
      ? undefined
      : this.#with({}, this.#retagged(number, { isOvertaken: true }));
  }

  /** The notices that the process can get next, each with the channel after it. A notice follows the messages of its connection. */
  notices(): readonly (readonly [NoticeDetails, PeerChannel<Item>])[] {
    const { isOpen, isStale, superseded } = this.end;
    const notices: [NoticeDetails, PeerChannel<Item>][] = [];
    if (isStale && !this.queue.some(isOnCurrent))
      notices.push([{ reconnected: false, superseded: false }, this.#movedOn(0)]);
    if (superseded > numbersIn(this.queue, ({ use }) => use === 'left').length)
      notices.push([
        { reconnected: isOpen || isStale, superseded: true },
        this.#with({ superseded: superseded - 1 }),
      ]);
    return notices;
  }

  #retagged(number: number | undefined, changes: Partial<EndedConnection>) {
    return mapTags(this.queue, (tag) => (tag.number === number ? { ...tag, ...changes } : tag));
  }

  /** A changed channel, in the normal form that makes equal states equal values. */
  #with(changes: Partial<ConnectionEnd>, queue = this.queue): PeerChannel<Item> {
    const end = { ...this.end, ...changes };
    if (this.#setup.environment.equalMessages === 'merged')
      end.superseded = Math.min(1, end.superseded);
    const numbers = numbersIn(queue, () => true);
    const renumbered = (tag: EndedConnection) => ({
      ...tag,
      number: numbers.indexOf(tag.number) + 1,
    });
    return new PeerChannel(this.#setup, end, mapTags(queue, renumbered));
  }
}

const isOn =
  (number: number | undefined): Test =>
  ({ ended }) =>
    ended !== undefined && ended.number === number;

/** The numbers of the ended connections that pass a test, oldest first. */
const numbersIn = (
  queue: readonly Queued<unknown>[],
  test: (ended: EndedConnection) => boolean,
): readonly number[] => [
  ...new Set(queue.flatMap(({ ended }) => (ended && test(ended) ? [ended.number] : []))),
];

const mapTags = <Item>(
  queue: readonly Queued<Item>[],
  change: (ended: EndedConnection) => EndedConnection,
): readonly Queued<Item>[] =>
  queue.map((queued) => (queued.ended ? { ...queued, ended: change(queued.ended) } : queued));
