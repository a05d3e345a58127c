/** A child process that restores a real database if the check is killed before it can do so itself. */

import type { Socket } from 'node:net';
import type { BackupFile } from './backup-file.ts';

/** The copy of the data, which may be deleted once the response to the last request contains `confirmation`. */
export interface ConfirmableBackup extends BackupFile {
  readonly confirmation: string;
}

/** Collects its input, which ends only when the parent has gone, and then sends it on the inherited connection. */
const PROGRAM = `
const { path, advice, confirmation } = JSON.parse(process.argv[1]);
const [request, response] = [[], []];
process.stdin.on('data', (chunk) => request.push(chunk)).on('end', () => {
  const socket = new (require('node:net').Socket)({ fd: 3 });
  socket.on('error', () => {}).on('data', (chunk) => response.push(chunk)).end(Buffer.concat(request));
});
process.on('exit', () => {
  if (path === undefined) return;
  if (Buffer.concat(response).includes(confirmation)) require('node:fs').rmSync(path, { force: true });
  else console.error('Holds could not restore a database after its check was cut short.', advice);
});`;

/**
 * Starts a process that keeps a connection open and sends a last request on it if this thread dies without warning: by `kill -9`, or as a
 * worker thread, which gets no signals. Returns a function that dismisses it. Windows cannot share a socket in this way.
 */
export function startWatchdog(
  socket: Socket,
  lastRequest: Buffer,
  fallback?: ConfirmableBackup,
): () => void {
  // Passing the socket itself would make Node.js stop reading from it.
  const descriptor: unknown = Reflect.get(socket, '_handle')?.fd;
  if (typeof descriptor !== 'number' || descriptor < 0) return () => undefined;
  const { spawn } = process.getBuiltinModule('node:child_process');
  const watchdog = spawn(process.execPath, ['--eval', PROGRAM, JSON.stringify(fallback ?? {})], {
    stdio: ['pipe', 'ignore', 'inherit', descriptor],
    // Ctrl-C must not reach it, and NODE_OPTIONS must not apply.
    detached: true,
    env: {},
  });
  watchdog.on('error', () => undefined);
  watchdog.stdin?.on('error', () => undefined).write(lastRequest);
  return () => void watchdog.kill('SIGKILL');
}
