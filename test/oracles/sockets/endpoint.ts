/**
 * A client or a server on real sockets, which records what it does and sees. Like code with a map from peers to sockets, it uses the newest
 * socket that it has dialled or read from. The three places marked "Limit" keep it within the stated limits of the semantics.
 */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import type { Event, Message, Side } from './history.ts';
import type { Ending, SocketOperation } from './script.ts';

export const LOOPBACK = '127.0.0.1';

export interface EndpointOptions {
  readonly side: Side;
  readonly padding: number;
  /** The port that a client dials. A server has none. */
  readonly port?: number;
  /** The number of connections that the client dialled before its restart. */
  readonly earlierConnections?: number;
}

interface Connection {
  readonly socket: Socket;
  readonly number: number;
  readonly ended: Promise<void>;
  isClosed: boolean;
  isAnonymous: boolean;
}

/** Node.js cannot reset a socket that it is shutting down. */
export function endSocket(socket: Socket, how: Ending): void {
  if (socket.destroyed) return;
  socket[how === 'resetAndDestroy' && socket.writableEnded ? 'destroy' : how]();
}

export class Endpoint {
  readonly #options: EndpointOptions;
  readonly #record: (event: Event) => void;
  readonly #connections: Connection[] = [];
  #current: Connection | undefined;
  #newestUsed = 0;

  constructor(options: EndpointOptions, record: (event: Event) => void) {
    this.#options = options;
    this.#record = record;
  }

  get connectionCount(): number {
    return (this.#options.earlierConnections ?? 0) + this.#connections.length;
  }

  attach(socket: Socket): Connection {
    const ended = new Promise<void>((resolve) => socket.on('close', () => resolve()));
    const number = this.connectionCount + 1;
    const connection = { socket, number, ended, isClosed: false, isAnonymous: true };
    this.#connections.push(connection);
    let partialLine = '';
    socket.setNoDelay().setEncoding('latin1');
    socket.on('data', (chunk: string) => {
      const lines = (partialLine + chunk).split('\n');
      partialLine = lines.pop() ?? '';
      for (const line of lines) this.#read(connection, JSON.parse(line));
    });
    // A reset or a failed write is followed by `close`.
    socket.on('error', () => {}).on('close', () => this.#notice(connection));
    return connection;
  }

  /** @returns the number of connections so far */
  async perform(operation: SocketOperation): Promise<number> {
    if (operation.type === 'send') await this.#send(operation);
    else if (operation.type === 'close') this.#close(operation.how);
    else this.#connections.at(-1 - operation.age)?.socket[operation.type]();
    return this.connectionCount;
  }

  resumeAll(): void {
    for (const { socket } of this.#connections) socket.resume();
  }

  async allEnded(): Promise<void> {
    await Promise.all(this.#connections.map(({ ended }) => ended));
  }

  async #send({ kind, id }: Omit<Message, 'connection'>): Promise<void> {
    const { side, port } = this.#options;
    if (port !== undefined && (this.#current?.isClosed ?? true))
      this.#use(this.attach(connect(port, LOOPBACK)));
    const current = this.#current;
    if (current === undefined || current.isClosed) return;
    const message = { kind, id, connection: current.number };
    this.#record({ type: 'send', side, message });
    this.#write(current, message);
    if (current.socket.connecting) await once(current.socket, 'connect');
  }

  #write({ socket }: Connection, message: Message): void {
    socket.write(`${JSON.stringify(message)}${' '.repeat(this.#options.padding)}\n`);
  }

  #use(connection: Connection): void {
    connection.isAnonymous = false;
    if (connection.number <= this.#newestUsed) return;
    this.#current = connection;
    this.#newestUsed = connection.number;
  }

  #read(connection: Connection, message: Message): void {
    // Limit: a closer reads nothing more.
    if (connection.isClosed) return;
    this.#use(connection);
    this.#record({ type: 'read', side: this.#options.side, message });
    // Limit: a reply goes to the socket of the request.
    if (message.kind === 'request') this.#write(connection, { ...message, kind: 'reply' });
  }

  #close(how: Ending): void {
    const current = this.#current;
    if (current === undefined || current.isClosed) return;
    current.isClosed = true;
    this.#record({ type: 'close', side: this.#options.side });
    // Limit: `close` is graceful, so any other ending is also a break.
    if (how !== 'end') this.#record({ type: 'break', connection: current.number });
    endSocket(current.socket, how);
  }

  #notice(connection: Connection): void {
    const { isAnonymous } = connection;
    const reconnected = isAnonymous ? undefined : this.#hasReplaced(connection);
    this.#record({ type: 'notice', side: this.#options.side, reconnected, isAnonymous });
    if (this.#current === connection) this.#current = undefined;
  }

  #hasReplaced(connection: Connection): boolean | undefined {
    if (this.#current === connection) return false;
    return this.#current?.isClosed === false ? true : undefined;
  }
}
