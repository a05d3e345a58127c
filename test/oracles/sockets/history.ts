// What a client and a server did and saw, in the order of one clock.

export type Side = 'client' | 'server';

/** The reader of a request sends a reply with the same id. */
export interface Message {
  readonly kind: 'note' | 'request' | 'reply';
  readonly id: number;
  /** Connections are numbered from 1, in the order in which the client dials. */
  readonly connection: number;
}

/** A socket's `close` event. */
export interface Notice {
  readonly type: 'notice';
  readonly side: Side;
  /** Undefined if the side has neither this socket nor a newer one in use, so that its code has no clear value for it. */
  readonly reconnected: boolean | undefined;
  /** A server cannot tell whose socket it was if it has read nothing from it, so a model need not get this notice. */
  readonly isAnonymous: boolean;
}

export type Event =
  | { readonly type: 'send'; readonly side: Side; readonly message: Message }
  | { readonly type: 'read'; readonly side: Side; readonly message: Message }
  | { readonly type: 'close'; readonly side: Side }
  | Notice
  | { readonly type: 'break'; readonly connection: number }
  | { readonly type: 'crash' | 'restart' };

export interface History {
  readonly events: readonly Event[];
  readonly serverHasHandler: boolean;
}

export interface TimedEvent {
  readonly event: Event;
  readonly time: number;
}

/** The monotonic clock, which all processes of a machine share. */
export const now = (): number => Number(process.hrtime.bigint());

export function describeEvent(event: Event): string {
  switch (event.type) {
    case 'send':
    case 'read': {
      const { kind, id, connection } = event.message;
      return `${event.side} ${event.type}s ${kind} ${id} on connection ${connection}`;
    }
    case 'close':
      return `${event.side} closes`;
    case 'notice':
      return `${event.side} gets ${event.isAnonymous ? 'an anonymous' : 'a'} notice, reconnected: ${event.reconnected}`;
    case 'break':
      return `connection ${event.connection} breaks`;
    default:
      return `client ${event.type === 'crash' ? 'crashes' : 'restarts'}`;
  }
}
