/** Holds's own connection to a real server, on which it runs its safety checks, saves and restores the data, and asks about locks. */

import type { Socket } from 'node:net';
import { ModelError } from '../../language/errors.ts';
import type { BackupFile } from './backup-file.ts';
import { peerOf, sockets } from './sockets.ts';
import type { Endpoint } from './url.ts';
import { type LastRequest, startWatchdog, type Watchdog } from './watchdog.ts';

/** How long Holds waits for a connection, and for a response to a request of its own. */
const CONNECT_SECONDS = 10;
const RESPONSE_SECONDS = 60;

/** The response timeout once the check should have ended. It exceeds the time for which Holds's statements wait for a lock. */
const LAST_RESPONSE_SECONDS = 12;

/** The connections of the running check. */
export const controlSockets = new Set<ControlSocket<unknown>>();

/** Replies are matched to requests in order. */
export class ControlSocket<Reply> {
  readonly socket: Socket;
  /** Why the connection has ended, if it has. */
  failure: ModelError | undefined;
  #isEstablished = false;
  #watchdog: Watchdog | undefined;
  readonly #label: string;
  readonly #pendingReplies: { resolve(reply: Reply): void; reject(error: Error): void }[] = [];

  /** @param decode returns the replies that these bytes complete */
  constructor({ connectOptions, label }: Endpoint, decode: (bytes: Buffer) => readonly Reply[]) {
    this.#label = label;
    this.socket = new (process.getBuiltinModule('node:net').Socket)();
    sockets.bypassed.add(this.socket);
    controlSockets.add(this);
    this.socket
      .connect(connectOptions)
      .setNoDelay()
      .setTimeout(1000 * CONNECT_SECONDS)
      .on('data', (bytes) => this.#receive(() => decode(bytes)))
      .on('timeout', () => this.#pendingReplies.length > 0 && this.#fail('no response'))
      .on('error', (error: NodeJS.ErrnoException) => this.#fail(error.code ?? error.message))
      .on('close', () => this.#fail('the server closed the connection'));
  }

  get peer(): string | undefined {
    return peerOf(this.socket);
  }

  /** The name of the server, if Holds is waiting for it. */
  get awaited(): string | undefined {
    return this.#pendingReplies.length > 0 ? this.#label : undefined;
  }

  /** Allows the server less time for each response from now on. */
  shortenTimeout(): void {
    if (this.#isEstablished) this.socket.setTimeout(1000 * LAST_RESPONSE_SECONDS);
  }

  /** Notes that the client has logged in. */
  establish(): void {
    this.#isEstablished = true;
    this.socket.setTimeout(1000 * RESPONSE_SECONDS);
  }

  /** Writes at once, and resolves to the next `count` replies. */
  exchange(bytes: Buffer, count = 1): Promise<Reply[]> {
    if (this.failure) return Promise.reject(this.failure);
    this.socket.write(bytes);
    const reply = () =>
      new Promise<Reply>((resolve, reject) => this.#pendingReplies.push({ resolve, reject }));
    return Promise.all(Array.from({ length: count }, reply));
  }

  /** Makes a watchdog process send this request, after any earlier ones, if this thread dies before `close`. */
  sendOnDeath(request: LastRequest): void {
    this.#watchdog ??= startWatchdog(this.socket);
    this.#watchdog?.add(request);
  }

  /** The same for a request that restores the data of a backup, which is deleted once the response contains `confirmation`. */
  restoreOnDeath(bytes: Buffer, confirmation: string, { path, advice }: BackupFile): void {
    const failure = `${this.#label}: Holds could not restore the data after its check was cut short. ${advice}`;
    this.sendOnDeath({ bytes, confirmation, failure, backup: path });
  }

  /** Resolves once the server has closed its end, and so has released this connection's locks. */
  async close(): Promise<void> {
    controlSockets.delete(this);
    this.#watchdog?.dismiss();
    if (this.socket.destroyed) return;
    if (!this.#isEstablished || this.#pendingReplies.length > 0) this.socket.destroy();
    else this.socket.setTimeout(1000, () => this.socket.destroy()).end();
    await new Promise((resolve) => this.socket.once('close', resolve));
  }

  #receive(decode: () => readonly Reply[]): void {
    try {
      for (const reply of decode()) this.#pendingReplies.shift()?.resolve(reply);
    } catch {
      this.#fail('it speaks another protocol');
    }
  }

  #fail(reason: string): void {
    this.failure ??= new ModelError(
      this.#isEstablished
        ? `${this.#label}: Holds lost its connection during the check (${reason}), so there is no verdict, and the data may not have been restored. If the server stopped or restarted, seed it again and repeat the check.`
        : `${this.#label}: Holds cannot connect (${reason}). Start the server, or correct the URL.`,
    );
    this.socket.destroy();
    for (const { reject } of this.#pendingReplies.splice(0)) reject(this.failure);
  }
}
