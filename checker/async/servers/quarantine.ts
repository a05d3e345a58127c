/**
 * Rejecting a connection ends a check, but not the code that the check has started: a pool still has statements in its queue, and a client
 * reconnects and sends its command again. This module follows that code by its async context, and keeps it off the network for good.
 */

import type { Socket } from 'node:net';
import { HOLDS, runAs } from '../runtime/live-context.ts';
import { shared } from '../runtime/shared.ts';
import { isAccepted } from './local-servers.ts';
import { addressOfSocket, type Interceptor } from './sockets.ts';

/** The quarantine status of one check. */
export interface QuarantineStatus {
  isQuarantined: boolean;
}

interface Context {
  readonly status: QuarantineStatus;
  readonly name: string;
}

const { AsyncLocalStorage } = process.getBuiltinModule('node:async_hooks');

const state = shared('holds.quarantine', () => ({
  origins: new AsyncLocalStorage<Context>(),
  /** Sockets that led to the world of a check. Their events keep its context, even when they serve later code. */
  exempt: new WeakSet<Socket>(),
  isNeeded: false,
}));

const QUARANTINED: Context = { status: { isQuarantined: true }, name: 'a client' };

export const runInSandbox = <Result>(
  status: QuarantineStatus,
  name: string,
  code: () => Result,
): Result => state.origins.run({ status, name }, code);

/** The name under which `runInSandbox` started the running code. */
export const sandboxedName = (): string | undefined => state.origins.getStore()?.name;

export const exemptFromQuarantine = (socket: Socket): void => void state.exempt.add(socket);

/**
 * Destroys a socket, and quarantines whatever its client does in response.
 * @param belongsToTask whether the client's timers stay virtual. Otherwise a later check must not mistake its retries for a task's.
 */
export function cutConnection(socket: Socket, belongsToTask = false): void {
  const { emit } = socket;
  state.isNeeded = true;
  socket.emit = (...args: readonly unknown[]) => {
    const run = () => Reflect.apply(emit, socket, args);
    return state.origins.run(QUARANTINED, belongsToTask ? run : () => runAs(HOLDS, run));
  };
  const message = 'Holds refused this connection, because a check used a server outside its world.';
  socket.on('error', () => undefined).destroy(new Error(message));
}

function blocks(socket: Socket): boolean {
  if (!state.origins.getStore()?.status.isQuarantined) return false;
  if (state.exempt.has(socket) || isAccepted(socket) || !addressOfSocket(socket)) return false;
  cutConnection(socket);
  return true;
}

export const quarantine: Interceptor = {
  connect(socket) {
    state.exempt.delete(socket);
    return blocks(socket);
  },
  write: blocks,
};

/**
 * Ends a check, and returns the interceptor that must follow it. Contexts slow down every promise, so they are tracked only from the
 * first rejection on.
 */
export function closeSandbox(
  status: QuarantineStatus,
  hasRejected: boolean,
): Interceptor | undefined {
  status.isQuarantined = hasRejected;
  state.isNeeded ||= hasRejected;
  if (state.isNeeded) return quarantine;
  state.origins.disable();
  return undefined;
}
