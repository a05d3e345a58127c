/**
 * The socket policy during a check: intercepts the sockets that lead to the real servers in its world, and keeps tasks and hooks such as
 * `reset` away from all others, except servers inside this process. Code that breaks this policy stays blocked from the network.
 */

import type { Socket } from 'node:net';
import { ModelError } from '../../language/errors.ts';
import type { ProxiedConnection, ProxyState } from './connection.ts';
import type { TaskRef } from './contract.ts';
import type { ServerDatabase } from './database.ts';
import { EVICTED, evict, MAX_CONNECTIONS } from './eviction.ts';
import { activeHandles, isAccepted, LocalServers } from './local-servers.ts';
import { closeSandbox, cutConnection, exemptFromQuarantine, quarantine } from './quarantine.ts';
import { hasReader } from './socket-reader.ts';
import { addressOfSocket, type Interceptor, peerOf, sockets, writeDirectly } from './sockets.ts';
import { poll, sleep } from './waiting.ts';

/** How long a client that connected before the check may take to finish its request. */
const ADOPTION_SECONDS = 3;

/** A client writes this often to log in with SCRAM, and computes for some milliseconds in between. */
const LOGIN = { writes: 3, milliseconds: 100 };

const isEncrypted = (socket: Socket): boolean => 'encrypted' in socket;

export class SocketInterceptor<Task extends TaskRef> implements Interceptor {
  readonly connections = new Map<Socket, ProxiedConnection<Task>>();
  readonly localServers = new LocalServers();
  rejection: ModelError | undefined;
  readonly #databases: readonly ServerDatabase<Task>[];
  readonly #proxy: ProxyState<Task>;
  /** The sockets that have been proxied in this execution. */
  readonly #opened: Socket[] = [];

  constructor(databases: readonly ServerDatabase<Task>[], proxy: ProxyState<Task>) {
    this.#databases = databases;
    this.#proxy = proxy;
    sockets.interceptor = this;
  }

  connect(socket: Socket, address: string): boolean {
    const old = this.connections.get(socket);
    // A client may use its socket again while the server's end of the old connection is open.
    if (old?.isHalfOpen) this.connections.set(old.channel.socket, old);
    this.connections.delete(socket);
    if (!this.#isTaskRunning && quarantine.connect(socket, address)) return true;
    const isInWorld = this.#databases.some(({ endpoint }) => endpoint.address === address);
    if (!isEncrypted(socket) && (isInWorld || this.localServers.admits(socket, address)))
      return false;
    return this.#rejectSocket(socket);
  }

  write(socket: Socket, bytes: () => Buffer): boolean {
    const isNew = !this.connections.has(socket);
    if (isNew && !this.#isTaskRunning && quarantine.write(socket, bytes)) return true;
    const connection = this.connections.get(socket) ?? this.#interceptNew(socket, bytes);
    if (connection) {
      markLeaked(socket, false);
      connection.write(bytes());
      return true;
    }
    if (isAccepted(socket) || socket === process.stdout || socket === process.stderr) return false;
    const isLocal =
      !isEncrypted(socket) && this.localServers.admits(socket, addressOfSocket(socket));
    return !isLocal && this.#rejectSocket(socket);
  }

  writeToEvicted(): boolean {
    this.rejectTask(new ModelError(EVICTED));
    this.#proxy.scheduler.onActivity();
    return this.#isTaskRunning;
  }

  isForeign(socket: unknown): boolean {
    if (!(socket instanceof process.getBuiltinModule('node:net').Socket)) return false;
    if (this.connections.has(socket) || isAccepted(socket)) return false;
    const address = addressOfSocket(socket);
    return this.#databasesAt(socket).length === 0 && !this.localServers.listensAt(address);
  }

  /** Intercepts the connections that clients opened before the check. */
  async adoptOpenSockets(): Promise<void> {
    const { Socket } = process.getBuiltinModule('node:net');
    const open = new Set([...sockets.connected, ...activeHandles()]);
    const adoptions = [...open].map((socket) => socket instanceof Socket && this.#adopt(socket));
    const results = await Promise.allSettled(adoptions);
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  }

  /** Ends an execution. A pool that a task has created would close its idle connections, but its timers never fire. */
  closeLeaked(): void {
    const excess = Math.max(0, this.connections.size - MAX_CONNECTIONS);
    const unused = [...this.connections].filter(
      ([socket]) => sockets.records.get(socket)?.isLeaked,
    );
    for (const [socket, { channel }] of unused.slice(0, excess)) evict(socket, channel);
    for (const socket of this.#opened.splice(0)) markLeaked(socket, true);
  }

  rejectTask(error: ModelError): void {
    this.rejection ??= error;
    this.#proxy.sandbox.hasRejected = true;
  }

  /** Gives all sockets back to their clients. */
  close(): void {
    const { sandbox } = this.#proxy;
    sockets.interceptor = closeSandbox(sandbox, sandbox.hasRejected);
    this.localServers.close();
    for (const socket of [...this.connections.keys()]) this.#detach(socket);
  }

  /** A client that outlives a check may serve a task of a later one in the old context. */
  get #isTaskRunning(): boolean {
    return this.#proxy.scheduler.currentTask() !== undefined;
  }

  #databasesAt(socket: Socket): readonly ServerDatabase<Task>[] {
    const [address, reached] = [addressOfSocket(socket), peerOf(socket)];
    return this.#databases.filter(
      ({ endpoint, peer }) => endpoint.address === address || (reached && peer === reached),
    );
  }

  #interceptNew(socket: Socket, bytes: () => Buffer): ProxiedConnection<Task> | undefined {
    if (isEncrypted(socket) || socket.destroyed || socket.bytesWritten > 0) return undefined;
    for (const database of this.#databasesAt(socket)) {
      const connection = database.intercept(socket, bytes());
      if (connection === undefined) continue;
      this.connections.set(socket, connection);
      if (this.#isTaskRunning) this.#opened.push(socket);
      return connection;
    }
    return undefined;
  }

  async #adopt(socket: Socket): Promise<void> {
    const isUsable = () => socket.writable && !this.connections.has(socket) && hasReader(socket);
    if (isEncrypted(socket) || sockets.bypassed.has(socket) || socket.bytesWritten === 0) return;
    for (const database of this.#databasesAt(socket)) {
      if (!isUsable()) return;
      await awaitIdle(socket, database);
      const connection = isUsable() ? database.intercept(socket) : undefined;
      if (connection === undefined) continue;
      this.connections.set(socket, connection);
      if (await adoptInTime(connection, database)) connection.passThrough();
      else this.#detach(socket, false);
    }
  }

  #detach(socket: Socket, isAdopted = true): void {
    const connection = this.connections.get(socket);
    this.connections.delete(socket);
    if (connection === undefined) return;
    const unsent = connection.queue.splice(0);
    if (isAdopted && connection.isInWorld) exemptFromQuarantine(socket);
    if (this.#proxy.sandbox.hasRejected && unsent.some(({ sender }) => sender))
      cutConnection(socket);
    for (const { bytes } of unsent) writeDirectly(socket, bytes);
    connection.channel.detach();
  }

  /** Keeps a task from using a socket, and `reset` and `atEnd` from using one that leads to a server. Other code may use any. */
  #rejectSocket(socket: Socket): boolean {
    const task = this.#proxy.scheduler.currentTask();
    const { sandbox } = this.#proxy;
    const sender = task?.name ?? (addressOfSocket(socket) && sandbox.callerName);
    if (sender === undefined || socket.destroyed) return false;
    const message = `${sender} ${this.#describeForbiddenUse(socket)}`;
    if (task === undefined) sandbox.reject(message);
    else this.rejectTask(new ModelError(message));
    cutConnection(socket, task !== undefined);
    this.#proxy.scheduler.onActivity();
    return true;
  }

  #describeForbiddenUse(socket: Socket): string {
    const address = addressOfSocket(socket);
    const [database] = this.#databasesAt(socket);
    if (address === undefined)
      return 'writes to another process, or to a Unix socket that was opened before postgres() or redis() was called. Nothing was sent. Connect over TCP, or pass the code a fake.';
    if (database === undefined)
      return `connects to ${address}, which is not in the world. Nothing was sent. Add that server to the world with postgres() or redis(), or pass the code a fake.`;
    return `connects to ${address} with TLS, or to another database than ${database.endpoint.label}. No request was sent. Give the client the same URL as the world, and turn its TLS off.`;
  }
}

function markLeaked(socket: Socket, isLeaked: boolean): void {
  const record = sockets.records.get(socket);
  if (record) record.isLeaked = isLeaked;
}

const busyError = ({ endpoint }: ServerDatabase<TaskRef>): ModelError =>
  new ModelError(
    `${endpoint.label}: a connection of this process is still waiting for a response as the check begins. Await your setup first, and start workers that block inside a task.`,
  );

/** Waits until the client's last request has had a response, as far as Holds has observed. */
async function awaitIdle(socket: Socket, database: ServerDatabase<TaskRef>): Promise<void> {
  const record = sockets.records.get(socket);
  if (record === undefined) return;
  const isIdle = async () => {
    const { writes } = record;
    if (writes > 0 && writes < LOGIN.writes) await sleep(LOGIN.milliseconds);
    return (
      socket.destroyed || (writes === record.writes && socket.bytesRead > record.readBeforeWrite)
    );
  };
  if (!(await poll(isIdle, { seconds: ADOPTION_SECONDS, interval: 5 }))) throw busyError(database);
}

async function adoptInTime(
  connection: ProxiedConnection<TaskRef>,
  database: ServerDatabase<TaskRef>,
): Promise<boolean> {
  let isLate = false;
  // The response to Holds's request would confuse the client later, so the connection cannot be given back.
  const timer = setTimeout(() => {
    isLate = true;
    connection.channel.socket.destroy();
  }, 1000 * ADOPTION_SECONDS);
  const isAdopted = await connection.adopt().finally(() => clearTimeout(timer));
  if (isLate) throw busyError(database);
  return isAdopted;
}
