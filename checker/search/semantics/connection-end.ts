/**
 * What a state records of the connections between two processes. A pair has at most one open connection, so that one needs no identity. An
 * ended connection is remembered only by the notice that it owes, and by a tag on each of its unread messages.
 */

export interface ConnectionEnd {
  /** Whether the pair has an open connection. Both ends agree on this. */
  readonly isOpen: boolean;
  /** Whether this end is still on a connection that has ended, and awaits its notice. */
  readonly isStale: boolean;
  /** Whether this end has closed that connection itself, so that its next send leaves it. */
  readonly isClosed: boolean;
  /** The number of ended connections that this end has left for a newer one, and whose notices it awaits. */
  readonly superseded: number;
}

export const UNCONNECTED: ConnectionEnd = {
  isOpen: false,
  isStale: false,
  isClosed: false,
  superseded: 0,
};

export const awaitsNotice = ({ isStale, superseded }: ConnectionEnd): boolean =>
  isStale || superseded > 0;

export const isUnconnected = (end: ConnectionEnd): boolean => !end.isOpen && !awaitsNotice(end);

/** The tag of a message whose connection has ended. It is an alias because an interface is not assignable to `Json`. */
export type EndedConnection = {
  /** Its position among the ended connections that have messages in this channel. The oldest is 1. */
  readonly number: number;
  /** Whether its sender has closed it. Unlike a broken connection, it can still break. */
  readonly isClosed: boolean;
  /** Whether the fault `overtake` has let later messages pass it. */
  readonly isOvertaken: boolean;
  /**
   * Whether the receiver has yet to reach it, is on it, has left it and awaits its notice, or has passed it without reading from it. It
   * stays `ahead` for a receiver without `onDisconnect`.
   */
  readonly use: 'ahead' | 'current' | 'left' | 'passed';
};

/** Whether a message of a FIFO channel may be delivered before an earlier one, given their tags. */
export const mayPass = (later?: EndedConnection, earlier?: EndedConnection): boolean =>
  earlier?.isOvertaken === true && earlier.number !== later?.number;

/**
 * Whether a channel has no room for a message, given its tag and those of the messages in the channel. Each connection has the capacity to
 * itself. No budget limits `close`, so the capacity also limits the closed connections that may wait, which keeps the channel finite.
 */
export function isAtCapacity(
  capacity: number,
  queued: readonly (EndedConnection | undefined)[],
  own: EndedConnection | undefined,
): boolean {
  const closed = new Set(queued.flatMap((tag) => (tag?.isClosed ? tag.number : [])));
  return (
    closed.size > capacity || queued.filter((tag) => tag?.number === own?.number).length >= capacity
  );
}

export type ConnectionDetails = {
  /** Present if the connection of the message has ended. */
  readonly connection?: 'ended' | 'overtaken';
};

export const connectionDetails = (ended?: EndedConnection): ConnectionDetails =>
  ended ? { connection: ended.isOvertaken ? 'overtaken' : 'ended' } : {};

export type NoticeDetails = {
  /** As in `DisconnectNotice`. */
  readonly reconnected: boolean;
  /** Whether the process had left this connection for a newer one, which may have ended since. */
  readonly superseded: boolean;
};
