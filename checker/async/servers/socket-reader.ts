/** Diverts the incoming bytes of a database client's socket to Holds, so that the search decides when the client receives each response. */

import type { Socket } from 'node:net';

/** The client's end of a socket whose incoming bytes Holds receives first. */
export interface DivertedReads {
  /** Passes bytes to the client, or with null the end of the stream. */
  push(bytes: Buffer | null): void;
  /** Lets the client read by itself again. */
  undo(): void;
}

/**
 * A socket with the option `onread`, as in postgres.js 4, calls a function in place of `push`. Node.js keeps that function under a
 * private symbol.
 */
function onReadOf(socket: Socket) {
  const key = Object.getOwnPropertySymbols(socket).find(
    (symbol) => symbol.description === 'kBufferCb',
  );
  const callback: unknown = key && Reflect.get(socket, key);
  return key && typeof callback === 'function' ? { key, callback } : undefined;
}

/** Whether a client reads from this socket. None does if TLS is layered on top of it. */
export const hasReader = (socket: Socket): boolean =>
  socket.listenerCount('data') > 0 || onReadOf(socket) !== undefined;

/** Passes a socket's incoming bytes to `receive` instead of the client. Null is the end of the stream. */
export function divertReads(
  socket: Socket,
  receive: (bytes: Buffer | null) => void,
): DivertedReads {
  const { push } = socket;
  const onRead = onReadOf(socket);
  socket.push = (bytes: Buffer | null) => {
    receive(bytes);
    return true;
  };
  // Node.js reuses the buffer for the next read.
  const copyAndReceive = (size: number, bytes: Uint8Array) =>
    receive(Buffer.from(bytes.subarray(0, size)));
  if (onRead) Reflect.set(socket, onRead.key, copyAndReceive);
  return {
    push(bytes) {
      if (bytes?.length === 0 || socket.destroyed) return;
      if (onRead && bytes) onRead.callback.call(socket, bytes.length, bytes);
      else push.call(socket, bytes);
    },
    undo() {
      socket.push = push;
      if (onRead) Reflect.set(socket, onRead.key, onRead.callback);
    },
  };
}
