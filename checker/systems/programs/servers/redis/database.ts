import type { Socket } from 'node:net';
import type { ModelError } from '../../../../language/errors.ts';
import { type BackupFile, removeBackupFile, withAdvice, writeBackupFile } from '../backup-file.ts';
import type { Tap } from '../connection.ts';
import type { Actor } from '../contract.ts';
import type { Database } from '../database.ts';
import type { Endpoint } from '../url.ts';
import { RedisClient } from './client.ts';
import { RedisConnection } from './connection.ts';
import * as guards from './guards.ts';
import { ageKeys, backUp } from './keys.ts';
import { type Command, encode, stringOf } from './resp.ts';
import { readKeys } from './view.ts';

/** One numbered database of a real Redis server. */
export class RedisDatabase<Task extends Actor> implements Database<Task> {
  readonly name: string;
  readonly endpoint: Endpoint;
  readonly #tap: Tap<Task>;
  readonly #world: readonly RedisDatabase<Task>[];
  #connections: readonly RedisConnection<Task>[] = [];
  #ownClient: RedisClient | undefined;
  #databaseWithData: string | undefined;
  #restoration: readonly Command[] = [];
  #file: BackupFile | undefined;

  /** @param world all Redis databases of the check */
  constructor(
    name: string,
    endpoint: Endpoint,
    tap: Tap<Task>,
    world: readonly RedisDatabase<Task>[],
  ) {
    this.name = name;
    this.endpoint = endpoint;
    this.#tap = tap;
    this.#world = world;
  }

  get peer(): string | undefined {
    return this.#ownClient?.control.peer;
  }

  get failure(): ModelError | undefined {
    return this.#ownClient?.control.failure;
  }

  get #client(): RedisClient {
    this.#ownClient ??= new RedisClient(this.endpoint);
    return this.#ownClient;
  }

  get #open(): readonly RedisConnection<Task>[] {
    return this.#connections.filter(({ channel }) => channel.isOpen);
  }

  connect(): Promise<void> {
    return this.#client.logIn();
  }

  /** Idle connections of other programs do not keep a check from using Redis. */
  async announce(): Promise<void> {}

  awaitTurn(signal?: AbortSignal): Promise<void> {
    return guards.awaitTurn(this.#client, this.endpoint, signal);
  }

  async requireDisposable(): Promise<void> {
    await guards.requireNoData(this.#client, this.endpoint);
    await guards.requireRights(this.#client);
    this.#databaseWithData = await guards.databaseWithData(this.#client);
  }

  async save(): Promise<void> {
    this.#restoration = await backUp(this.#client);
    const keys = this.#restoration.filter(([name]) => name === 'RESTORE').length;
    const counted = this.#restoration.toSpliced(-1, 0, ['DBSIZE']);
    const script = Buffer.concat([['SELECT', this.endpoint.database], ...counted].map(encode));
    if (keys > 0)
      this.#file = writeBackupFile(this.endpoint, script, 'resp', 'redis-cli -u YOUR_URL --pipe <');
    const fallback = this.#file && { ...this.#file, confirmation: `+OK\r\n:${keys}\r\n` };
    this.#client.control.sendOnDeath(script, fallback);
    // A server that is short of memory refuses the transaction as a whole, so it is tried while the keys are still there.
    await this.restore();
  }

  async restore(): Promise<void> {
    await this.#client.pipeline(this.#restoration);
  }

  restoreBeforeExit(): void {
    this.restore().catch(() => undefined);
  }

  async close(): Promise<void> {
    try {
      if (this.#file === undefined) return;
      await withAdvice(this.#file, this.restore());
      removeBackupFile(this.#file);
    } finally {
      await this.#ownClient?.control.close();
    }
  }

  tapSocket(socket: Socket, first?: Buffer): RedisConnection<Task> | undefined {
    if (first && first.toString('latin1', 0, 1) !== '*') return undefined;
    const { address } = this.endpoint;
    const nameOf = (number: string) =>
      this.#world.find(
        ({ endpoint }) => endpoint.address === address && endpoint.database === number,
      )?.name;
    const call = (command: Command) => this.#client.call(command);
    const server = { address, nameOf, call, databaseWithData: () => this.#databaseWithData };
    const connection = new RedisConnection(socket, this.#tap, server);
    this.#connections = [...this.#open, connection];
    return connection;
  }

  async findBlocked(): Promise<void> {
    const blocking = this.#open.filter(({ flight }) => flight?.request.timeout && !flight.response);
    const ids = blocking.flatMap(({ id }) => id ?? []);
    if (ids.length === 0) return;
    const clients = stringOf(await this.#client.call(['CLIENT', 'LIST', 'ID', ...ids]));
    const blocked = [...clients.matchAll(/^id=(\d+) .* flags=\w*b/gm)].map(([, id]) => id);
    for (const { flight, id } of blocking)
      if (flight && !flight.response) flight.isBlocked = blocked.includes(id);
  }

  passTime(milliseconds: number): Promise<void> {
    return ageKeys(this.#client, milliseconds);
  }

  view(): Promise<unknown> {
    return readKeys(this.#client);
  }
}
