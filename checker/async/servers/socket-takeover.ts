/** Closes a socket for its client alone, so that the server keeps the session. */

import type { Socket } from 'node:net';
import { currentOwner, HOLDS, runAs } from '../runtime/live-context.ts';

const READ_BUFFER_BYTES = 16_384;

/**
 * Moves the connection of a socket to a new one, which discards what it reads. Destroying the old socket then emits the usual events, but
 * the server notices nothing.
 */
export function takeOver(socket: Socket): Socket {
  const { Socket } = process.getBuiltinModule('node:net');
  const handle: unknown = Reflect.get(socket, '_handle');
  // Without any handle, `close` would be emitted before the promise callbacks that follow `error`.
  const close = (onClosed: () => void) => {
    const owner = currentOwner() ?? HOLDS;
    runAs(HOLDS, () => setImmediate(() => runAs(owner, onClosed)));
  };
  Reflect.set(socket, '_handle', { close });
  // A handle that has had the option `onread` cannot do without it.
  const onread = { buffer: Buffer.alloc(READ_BUFFER_BYTES), callback: () => true };
  const options = { handle, onread, readable: true };
  return new Socket(options).on('error', () => undefined);
}

/** Calls `onClose` in place of `end` and `destroy`, until the returned function is called. */
export function interceptClose(socket: Socket, onClose: () => void): () => void {
  const { end, destroy } = socket;
  socket.end = socket.destroy = () => {
    onClose();
    return socket;
  };
  return () => void Object.assign(socket, { end, destroy });
}
