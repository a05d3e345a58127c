/** A child process that restores a real database if the check is killed before it can do so itself. */

import type { Socket } from 'node:net';

/** A request that undoes changes of the check. */
export interface LastRequest {
  readonly bytes: Buffer;
  /** The response contains this text if the request has worked. */
  readonly confirmation: string;
  /** The message for the user if it has not. */
  readonly failure: string;
  /** The file that is no longer needed if it has. */
  readonly backup?: string;
}

export interface Watchdog {
  /** The requests are sent in the order in which they were added. */
  add(request: LastRequest): void;
  dismiss(): void;
}

/** Collects the whole lines of its input, which ends only when the parent has gone, and then sends them on the inherited connection. */
const PROGRAM = `
const [input, response] = [[], []];
let requests = [];
process.stdin.on('data', (chunk) => input.push(chunk)).on('end', () => {
  requests = Buffer.concat(input).toString().split('\\n').slice(0, -1).map((line) => JSON.parse(line));
  const socket = new (require('node:net').Socket)({ fd: 3 });
  socket.on('error', () => {}).on('data', (chunk) => response.push(chunk));
  socket.end(Buffer.concat(requests.map(({ bytes }) => Buffer.from(bytes, 'base64'))));
});
process.on('exit', () => {
  for (const { confirmation, failure, backup } of requests)
    if (!Buffer.concat(response).includes(confirmation)) console.error(failure);
    else if (backup) require('node:fs').rmSync(backup, { force: true });
});`;

/**
 * Starts a process that keeps a connection open and sends last requests on it if this thread dies without warning: by `kill -9`, or as a
 * worker thread, which gets no signals. Returns undefined on Windows, which cannot share a socket in this way.
 */
export function startWatchdog(socket: Socket): Watchdog | undefined {
  // Passing the socket itself would make Node.js stop reading from it.
  const descriptor: unknown = Reflect.get(socket, '_handle')?.fd;
  if (typeof descriptor !== 'number' || descriptor < 0) return undefined;
  const { spawn } = process.getBuiltinModule('node:child_process');
  const watchdog = spawn(process.execPath, ['--eval', PROGRAM], {
    stdio: ['pipe', 'ignore', 'inherit', descriptor],
    // Ctrl-C must not reach it, and NODE_OPTIONS must not apply.
    detached: true,
    env: {},
  });
  watchdog.on('error', () => undefined);
  watchdog.stdin?.on('error', () => undefined);
  return {
    add(request) {
      const line = JSON.stringify({ ...request, bytes: request.bytes.toString('base64') });
      watchdog.stdin?.write(`${line}\n`);
    },
    dismiss: () => void watchdog.kill('SIGKILL'),
  };
}
