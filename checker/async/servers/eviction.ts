/** Closes a connection that seems unused, in such a way that its client does not hang if it is alive after all. */

import type { Socket } from 'node:net';
import { sockets } from './sockets.ts';

/** Beyond this many connections, Holds closes those that earlier executions have left over. PostgreSQL allows 100 by default. */
export const MAX_CONNECTIONS = 30;

export const EVICTED = `the tasks have left more than ${MAX_CONNECTIONS} connections open, so Holds closed those that seemed unused, but the code now uses one. Close the clients that a task creates, and give shared pools fewer connections, but enough for the requests that should race.`;

/**
 * The client learns of the closure only when it next uses the socket, which may be long after the check. If it were told at once, the client
 * of a finished task would reconnect, or throw an error that nothing handles.
 */
export function evict(socket: Socket, channel: { closeSilently(): void }): void {
  const errorListeners = socket.listeners('error');
  const closeListeners = socket.listeners('close');
  channel.closeSilently();
  const notifyClient = (error?: Error) => {
    if (error) for (const listener of errorListeners.splice(0)) listener.call(socket, error);
    for (const listener of closeListeners.splice(0)) listener.call(socket, error !== undefined);
  };
  // Some clients would otherwise wait for the socket to become writable.
  Object.defineProperty(socket, 'writable', { value: true });
  socket.write = () => {
    // pg ignores this code if it was only saying goodbye.
    const error = Object.assign(new Error(EVICTED), { code: 'ECONNRESET' });
    if (!sockets.interceptor?.writeToEvicted?.()) process.nextTick(notifyClient, error);
    return true;
  };
  socket.end = () => {
    process.nextTick(notifyClient);
    return socket;
  };
}
