// A script says what a client, a server and the network between them do. A seed fixes the script, but not its timing.
import { createRandomSource, type RandomSource, times } from '../fuzz/random-source.ts';
import type { Side } from './history.ts';

/** The method of `net.Socket` that ends a connection. Only `end` is graceful. */
export type Ending = 'end' | 'destroy' | 'resetAndDestroy';

/** `age` selects a socket: 0 is the side's newest. */
export type SocketOperation = { readonly side: Side } & (
  | { readonly type: 'send'; readonly kind: 'note' | 'request'; readonly id: number }
  | { readonly type: 'close'; readonly how: Ending }
  | { readonly type: 'pause' | 'resume'; readonly age: number }
);

/** The proxy stops forwarding on the newest connection. Only the sides in `tells` find out before the script ends. */
export interface Break {
  readonly type: 'break';
  readonly how: Exclude<Ending, 'end'>;
  readonly tells: readonly Side[];
}

/** `kill` sends SIGKILL to the client, which then restarts. A script has at most one. */
export type Operation =
  | SocketOperation
  | Break
  | { readonly type: 'kill' | 'wait' | 'await a read' };

export interface Script {
  readonly operations: readonly Operation[];
  /** The bytes that are added to each message. A long message may arrive in part. */
  readonly padding: number;
  /** A server without a handler for the end of a connection only replies. */
  readonly serverHasHandler: boolean;
  /** The number of a connection that the server accepts, but does not read until it is resumed. */
  readonly heldConnection: number | undefined;
}

/** The ways in which a script's connections end. */
export type Endings = readonly ('close' | 'break' | 'kill')[];

export function drawScript(seed: number, endings: Endings): Script {
  const random = createRandomSource(seed);
  const { below, oneIn, pick } = random;
  const serverHasHandler = !oneIn(4);
  const operations: Operation[] = [
    { type: 'send', side: 'client', kind: 'note', id: 0 },
    ...times(10 + below(12), (index) =>
      drawOperation(random, index + 1, endings, serverHasHandler),
    ),
  ];
  if (endings.includes('kill')) operations.splice(3 + below(6), 0, { type: 'kill' });
  return {
    operations: operations.flatMap((one) => (oneIn(3) ? [one] : [one, { type: 'wait' }])),
    padding: pick(0, 0, 0, 70_000),
    serverHasHandler,
    heldConnection: pick(undefined, undefined, 1, 2),
  };
}

function drawOperation(
  { oneIn, pick }: RandomSource,
  id: number,
  endings: Endings,
  serverHasHandler: boolean,
): Operation {
  const side = serverHasHandler && oneIn(3) ? 'server' : 'client';
  const type = oneIn(2)
    ? 'send'
    : pick(
        'pause',
        'pause',
        'resume',
        ...endings.filter((ending) => ending !== 'kill').flatMap((one) => [one, one]),
      );
  switch (type) {
    case 'send':
      return { type, side, kind: pick('note', 'note', 'request'), id };
    case 'close':
      return { type, side, how: pick('end', 'end', 'destroy', 'resetAndDestroy') };
    case 'break':
      return {
        type,
        how: pick('destroy', 'resetAndDestroy'),
        tells: pick(['client', 'server'], ['client'], ['client'], ['server'], []),
      };
    default:
      return { type, side: pick('client', 'server', 'server'), age: pick(0, 0, 1) };
  }
}
