/**
 * A network that keeps every socket, with both of its ends, forever. It follows "Connections" in docs/reference/semantics.md, and imports
 * nothing from the checker. The methods change the wire that they are given.
 */
import type { Kind, Plan } from './plan.ts';

interface End {
  readonly host: number;
  /** Whether the host writes to this socket when it sends to the peer. */
  isCurrent: boolean;
  awaitsNotice: boolean;
  hasClosed: boolean;
  /** Whether the host may read newer sockets before this one. */
  isOvertaken: boolean;
}

export interface Socket {
  readonly ends: readonly End[];
  isOpen: boolean;
  wasEndedByClose: boolean;
}

export interface Packet {
  readonly from: number;
  readonly to: number;
  readonly kind: Kind;
  /** Undefined for a kind outside `connections`, and for a message to the sender itself. */
  readonly socket: Socket | undefined;
}

/** Sockets and packets are in the order of their creation. */
export interface Wire {
  readonly sockets: Socket[];
  packets: Packet[];
  down: number[];
}

export const endOf = ({ ends }: Socket, self: number): End =>
  ends.find(({ host }) => host === self)!;

export const peerOf = ({ ends }: Socket, self: number): number =>
  ends.find(({ host }) => host !== self)!.host;

export const socketsOf = ({ sockets }: Wire, ...hosts: readonly number[]): Socket[] =>
  sockets.filter(({ ends }) => hosts.every((self) => ends.some(({ host }) => host === self)));

export const channel = ({ packets }: Wire, from: number, to: number): Packet[] =>
  packets.filter((packet) => packet.from === from && packet.to === to);

export const isLate = ({ socket }: Packet): boolean => socket?.isOpen === false;

export const isOvertaken = ({ socket, to }: Packet): boolean =>
  socket !== undefined && endOf(socket, to).isOvertaken;

const unread = ({ packets }: Wire, socket: Socket, self: number) =>
  packets.filter((packet) => packet.socket === socket && packet.to === self);

export const currentOf = (wire: Wire, self: number, peer: number): Socket | undefined =>
  socketsOf(wire, self, peer).find((socket) => endOf(socket, self).isCurrent);

const isNewer = ({ sockets }: Wire, one: Socket, other: Socket) =>
  sockets.indexOf(one) > sockets.indexOf(other);

/** The sockets that a host no longer uses, and whose notices it awaits. */
const abandoned = (wire: Wire, self: number, peer: number) =>
  socketsOf(wire, self, peer).filter((socket) => {
    const { awaitsNotice, isCurrent } = endOf(socket, self);
    return awaitsNotice && !isCurrent;
  });

export function drop(wire: Wire, lost: readonly Packet[]): void {
  wire.packets = wire.packets.filter((packet) => !lost.includes(packet));
}

export class Network {
  readonly #plan: Plan;
  readonly #hasHandler: (host: number) => boolean;
  /** Without `disconnect` and its handler, nothing depends on whether a connection is open, or is refused. */
  readonly #recordsOpening: boolean;

  constructor(plan: Plan, hasHandler: (host: number) => boolean) {
    this.#plan = plan;
    this.#hasHandler = hasHandler;
    this.#recordsOpening =
      plan.budget.disconnect > 0 || Object.values(plan.roles).some((role) => role.onDisconnect);
  }

  /** @param request the message of an ended connection that the sender is handling */
  send(wire: Wire, from: number, to: number, kind: Kind, request?: Packet): void {
    const needsSocket = to !== from && this.#plan.connections.includes(kind);
    if (needsSocket && request?.from === to) return;
    const socket = needsSocket ? this.#socketForSending(wire, from, to) : undefined;
    if (socket?.isOpen === false) return;
    const queue = channel(wire, from, to);
    const last = queue.at(-1);
    const isRepeat = last?.kind === kind && last.socket === socket;
    const { isMerged, inFlight: capacity } = this.#plan;
    const backlog = wire.sockets.filter(
      (old) => old.wasEndedByClose && queue.some((packet) => packet.socket === old),
    );
    const isFull = queue.filter((packet) => !isLate(packet)).length >= capacity;
    if (isMerged && (isRepeat || isFull || backlog.length > capacity)) return;
    wire.packets.push({ from, to, kind, socket });
  }

  close(wire: Wire, self: number, socket: Socket): void {
    endOf(socket, self).hasClosed = true;
    drop(wire, unread(wire, socket, self));
    socket.wasEndedByClose ||= socket.isOpen;
    this.end(socket);
  }

  end(socket: Socket): void {
    if (!socket.isOpen) return;
    socket.isOpen = false;
    for (const end of socket.ends) {
      end.isCurrent &&= this.#hasHandler(end.host);
      end.awaitsNotice = end.isCurrent;
    }
  }

  crash(wire: Wire, self: number): void {
    wire.down.push(self);
    this.#disconnectHost(wire, self);
  }

  /** Nobody has accepted the connections that were dialled while the host was down. */
  restart(wire: Wire, self: number): void {
    wire.down = wire.down.filter((host) => host !== self);
    this.#disconnectHost(wire, self);
  }

  /** The messages that a host can read next from a peer. Equal ones count once. */
  readable(wire: Wire, self: number, peer: number): Packet[] {
    if (this.#plan.network === 'unordered') return this.distinct(wire, peer, self);
    return channel(wire, peer, self).filter((packet, index, queue) =>
      queue.slice(0, index).every((older) => isOvertaken(older) && older.socket !== packet.socket),
    );
  }

  /** The messages of a channel, without those that it makes no difference to lose instead of another. */
  distinct(wire: Wire, from: number, to: number): Packet[] {
    return channel(wire, from, to).filter(({ kind, socket }, index, queue) => {
      const earlier = queue.slice(
        this.#plan.network === 'fifo' ? Math.max(0, index - 1) : 0,
        index,
      );
      return !earlier.some((other) => other.kind === kind && other.socket === socket);
    });
  }

  read(wire: Wire, packet: Packet): void {
    const { socket, from, to } = packet;
    drop(wire, [packet]);
    if (socket === undefined || !this.#hasHandler(to)) return;
    endOf(socket, to).awaitsNotice = !socket.isOpen;
    const current = currentOf(wire, to, from);
    if (current === undefined || !isNewer(wire, socket, current)) return;
    endOf(current, to).isCurrent = false;
    endOf(socket, to).isCurrent = true;
  }

  /** The socket that the fault `overtake` would let newer ones pass. */
  overtakable(wire: Wire, self: number, peer: number): Socket | undefined {
    const queue = channel(wire, peer, self);
    const oldest = queue.find((packet) => isLate(packet) && !isOvertaken(packet))?.socket;
    if (oldest === undefined) return undefined;
    return queue.some(({ socket }) => socket && isNewer(wire, socket, oldest)) ? oldest : undefined;
  }

  /** The sockets whose notices a host can get next. Those of abandoned sockets are alike, and count as one. */
  dueNotices(wire: Wire, self: number, peer: number): Socket[] {
    const isDue = (socket: Socket) =>
      endOf(socket, self).awaitsNotice && unread(wire, socket, self).length === 0;
    const current = currentOf(wire, self, peer);
    const old = abandoned(wire, self, peer);
    const dueOld = this.#plan.isMerged && !old.every(isDue) ? [] : old.filter(isDue);
    return [...(current && isDue(current) ? [current] : []), ...dueOld.slice(0, 1)];
  }

  notify(wire: Wire, self: number, socket: Socket): void {
    const { isCurrent } = endOf(socket, self);
    const merges = this.#plan.isMerged && !isCurrent;
    for (const told of merges ? abandoned(wire, self, peerOf(socket, self)) : [socket])
      endOf(told, self).awaitsNotice = false;
    if (isCurrent) this.#moveOn(wire, self, socket);
  }

  isBreakable(wire: Wire, socket: Socket): boolean {
    const isDraining = wire.packets.some((packet) => packet.socket === socket);
    return socket.isOpen || (socket.wasEndedByClose && isDraining);
  }

  /** Each set of messages that a fault may lose of those that are in flight on a socket to a host. */
  possibleLosses(wire: Wire, socket: Socket, self: number): Packet[][] {
    const packets = unread(wire, socket, self);
    const hasLateMessages = channel(wire, peerOf(socket, self), self).some(isLate);
    const wouldPileUp =
      this.#plan.budget.disconnect === Infinity && socket.isOpen && hasLateMessages;
    if (wouldPileUp || wire.down.includes(self)) return [packets];
    if (this.#plan.network === 'fifo') return suffixes(packets);
    const ofKind = (wanted: Kind) => suffixes(packets.filter(({ kind }) => kind === wanted));
    return unions([ofKind('m'), ofKind('n')]);
  }

  /** What a host can observe of its connections with a peer, now or later. It leaves out the identity of sockets. */
  describe(wire: Wire, self: number, peer: number): unknown {
    const queue = channel(wire, peer, self);
    if (peer === self) return this.#inOrder(queue.map(({ kind }) => kind));
    const current = currentOf(wire, self, peer);
    const late = [...new Set(queue.filter(isLate).map(({ socket }) => socket))];
    const notices = abandoned(wire, self, peer).length;
    const describeLate = (socket: Socket) => {
      const { isCurrent, awaitsNotice, isOvertaken } = endOf(socket, self);
      const isAhead = current && isNewer(wire, socket, current);
      const flags = [isCurrent, awaitsNotice, isAhead, isOvertaken, socket.wasEndedByClose];
      return [late.indexOf(socket), ...flags.map(Boolean)];
    };
    return [
      this.#recordsOpening && [
        socketsOf(wire, self, peer).some(({ isOpen }) => isOpen),
        current && [current.isOpen, endOf(current, self).hasClosed],
      ],
      this.#plan.isMerged ? Math.min(notices, 1) : notices,
      this.#inOrder(
        queue.map(
          ({ kind, socket }) => `${kind} ${socket?.isOpen === false && describeLate(socket)}`,
        ),
      ),
    ];
  }

  #inOrder(messages: readonly string[]): readonly string[] {
    return this.#plan.network === 'fifo' ? messages : messages.toSorted();
  }

  #disconnectHost(wire: Wire, self: number): void {
    for (const socket of socketsOf(wire, self)) {
      this.end(socket);
      Object.assign(endOf(socket, self), { isCurrent: false, awaitsNotice: false });
    }
    const isLost = ({ to, kind }: Packet) => to === self && this.#plan.connections.includes(kind);
    drop(wire, wire.packets.filter(isLost));
  }

  #socketForSending(wire: Wire, from: number, to: number): Socket {
    const current = currentOf(wire, from, to);
    if (current && endOf(current, from).hasClosed) this.#moveOn(wire, from, current);
    return currentOf(wire, from, to) ?? this.#dial(wire, from, to);
  }

  #moveOn(wire: Wire, self: number, old: Socket): void {
    endOf(old, self).isCurrent = false;
    const next = socketsOf(wire, self, peerOf(old, self)).find(
      (socket) =>
        isNewer(wire, socket, old) && (socket.isOpen || unread(wire, socket, self).length > 0),
    );
    if (next) Object.assign(endOf(next, self), { isCurrent: true, awaitsNotice: !next.isOpen });
  }

  #dial(wire: Wire, from: number, to: number): Socket {
    const unused = { awaitsNotice: false, hasClosed: false, isOvertaken: false };
    const isAccepted = !wire.down.includes(to) && currentOf(wire, to, from) === undefined;
    const ends = [
      { host: from, isCurrent: true, ...unused },
      { host: to, isCurrent: isAccepted, ...unused },
    ];
    const socket = { ends, isOpen: true, wasEndedByClose: false };
    wire.sockets.push(socket);
    if (wire.down.includes(to) && this.#recordsOpening) this.end(socket);
    return socket;
  }
}

const suffixes = (packets: readonly Packet[]): Packet[][] => [
  ...packets.map((_, index) => packets.slice(index)),
  [],
];

/** Each way to take one set from every list, as the union of those sets. */
export const unions = (lists: readonly (readonly Packet[][])[]): Packet[][] =>
  lists.reduce<Packet[][]>(
    (sets, list) => sets.flatMap((set) => list.map((more) => [...set, ...more])),
    [[]],
  );
