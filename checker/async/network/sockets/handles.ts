/**
 * In-memory replacements for the native handles of a socket and a server. Everything above a handle is Node.js's own code, so the
 * options, events and errors of `node:net` and `node:http` are the real ones.
 */

import type { Server, Socket } from 'node:net';
import { rejectUse } from '../../runtime/runtime.ts';
import { binding, findSymbol, statusOf } from './node-internals.ts';
import type { Address, End, KeepAlive, Timeouts } from './tcp.ts';

/** The phases of the event loop in which callbacks of sockets run, apart from reads. */
export type Phase = 'pending' | 'closing';

/** One incarnation of a node, as its handles see it. */
export interface Host {
  /** Whether it has crashed, or its execution has ended. */
  readonly isGone: boolean;
  readonly address: string;
  /** Those that are open. */
  readonly handles: Set<SocketHandle>;
  dial(from: Address, to: Address): End;
  /** Returns the port, or undefined if it is in use. */
  listen(listener: ListenerHandle, port: number): number | undefined;
  stopListening(port: number): void;
  queue(phase: Phase, callback: () => void): void;
}

/** A request of libuv: to connect, to write or to shut down. */
interface Request {
  oncomplete(status: number, ...rest: readonly unknown[]): void;
}

/** The defaults of Linux, and what libuv sets instead if a keep-alive is turned on before the socket dials. */
const LINUX_KEEP_ALIVE: KeepAlive = { delay: 7_200_000, probing: 9 * 75_000 };
const EARLY_KEEP_ALIVE: KeepAlive = { delay: 60_000, probing: 10_000 };

const stream = binding('stream_wrap');

function describeAddress(out: object, from: Address | undefined): number {
  if (from === undefined) return statusOf('ENOTCONN');
  const family = from.address.includes(':') ? 'IPv6' : 'IPv4';
  Object.assign(out, { address: from.address, family, port: from.port });
  return 0;
}

const { AsyncResource } = process.getBuiltinModule('node:async_hooks');

const currentContext = () => new AsyncResource('HoldsContext', { requireManualDestroy: true });

class Handle {
  readonly host: Host;
  #context = currentContext();

  constructor(host: Host) {
    this.host = host;
  }

  /** The callbacks of a handle see the stores of `AsyncLocalStorage` that were set at its creation. */
  protected inContext(callback: () => void): void {
    this.#context.runInAsyncScope(callback);
  }

  getAsyncId(): number {
    return this.#context.asyncId();
  }

  getProviderType(): number {
    return 0;
  }

  /** An agent calls this when it gives a socket to another request. */
  asyncReset(): void {
    this.#context = currentContext();
  }

  /** A node never exits by itself, so references make no difference. */
  ref(): void {}
  unref(): void {}
}

export class SocketHandle extends Handle {
  end: End | undefined;
  readonly timeouts: Timeouts = new Map();
  bytesRead = 0;
  bytesWritten = 0;
  /** Node.js sets this. */
  onread: (buffer?: ArrayBufferLike) => Uint8Array | undefined = () => undefined;
  #isReading = false;
  #localAddress: string;
  #keepAlive = LINUX_KEEP_ALIVE;
  /** The buffer of the option `onread`. */
  #userBuffer: Uint8Array | undefined;
  /** The request to connect or to write that has not completed. */
  #request: Request | undefined;

  constructor(host: Host, end?: End) {
    super(host);
    this.#localAddress = host.address;
    host.handles.add(this);
    if (end) this.#attach(end);
  }

  /** A server that has reached `maxConnections` closes a handle without creating a socket. */
  get socket(): Socket | undefined {
    const owner = findSymbol(this, 'owner_symbol');
    return owner && Reflect.get(Object(this), owner);
  }

  get canRead(): boolean {
    return this.#isReading && this.end !== undefined && this.end.unread.length > 0;
  }

  /** Gives the socket its next read. */
  read(): void {
    const [first] = this.end?.unread ?? [];
    const room = this.#userBuffer?.length ?? Infinity;
    if (typeof first === 'object' && first.length > room)
      this.end?.unread.splice(0, 1, first.subarray(0, room), first.subarray(room));
    const read = this.end?.read();
    if (read === undefined) return;
    const isData = typeof read !== 'string';
    if (isData) this.bytesRead += read.length;
    if (isData) this.#userBuffer?.set(read);
    // The code may change what it reads.
    const copy = isData ? new Uint8Array(read).buffer : undefined;
    this.inContext(() => {
      stream.streamBaseState[stream.kReadBytesOrError] = isData ? read.length : statusOf(read);
      stream.streamBaseState[stream.kArrayBufferOffset] = 0;
      this.#userBuffer = this.onread(copy) ?? this.#userBuffer;
    });
  }

  // Node.js calls the remaining members.

  get writeQueueSize(): number {
    return this.end?.unsentBytes ?? 0;
  }

  bind(address: string, port: number): number {
    if (port) rejectUse('the option localPort', 'Leave it out in the check.');
    this.#localAddress = address;
    return 0;
  }
  bind6 = this.bind;

  connect(request: Request, address: string, port: number): number {
    if (this.host.isGone) return statusOf('ECANCELED');
    if (this.end) return statusOf(this.end.isEstablished ? 'EISCONN' : 'EALREADY');
    this.#request = request;
    this.#attach(this.host.dial({ address: this.#localAddress, port: 0 }, { address, port }));
    return 0;
  }
  connect6 = this.connect;

  getsockname = (out: object): number => describeAddress(out, this.end?.address);
  getpeername = (out: object): number =>
    describeAddress(out, this.end?.knowsPeer ? this.end.peer.address : undefined);

  readStart(): number {
    this.#isReading = true;
    return 0;
  }

  readStop(): number {
    this.#isReading = false;
    return 0;
  }

  useUserBuffer(buffer: Uint8Array): void {
    this.#userBuffer = buffer;
  }

  /** Writes may arrive merged or apart with either setting. */
  setNoDelay(): number {
    return 0;
  }

  /** The times are in seconds. A value below 1 leaves all three as they were. Node.js repeats an early call once it is connected. */
  setKeepAlive(isOn: boolean, delay: number, interval = 1, count = 10): number {
    if (this.end === undefined) this.#keepAlive = isOn ? EARLY_KEEP_ALIVE : LINUX_KEEP_ALIVE;
    else if (isOn && Math.min(delay, interval, count) >= 1)
      this.#keepAlive = { delay: 1000 * delay, probing: 1000 * interval * count };
    if (this.end) this.end.keepAlive = isOn ? this.#keepAlive : undefined;
    return 0;
  }

  writeBuffer = (request: Request, bytes: Uint8Array) => this.#write(request, Buffer.from(bytes));
  writeUtf8String = this.#writer('utf8');
  writeLatin1String = this.#writer('latin1');
  writeAsciiString = this.#writer('ascii');
  writeUcs2String = this.#writer('ucs2');

  /** @param chunks unless they are all buffers, each is followed by its encoding */
  writev(request: Request, chunks: readonly (string | Uint8Array)[], areBuffers: boolean) {
    const parts = chunks.flatMap((chunk, index) => {
      if (!areBuffers && index % 2 === 1) return [];
      if (typeof chunk !== 'string') return [chunk];
      const encoding = String(chunks[index + 1]);
      return [Buffer.from(chunk, Buffer.isEncoding(encoding) ? encoding : 'utf8')];
    });
    return this.#write(request, Buffer.concat(parts));
  }

  shutdown(request: Request): number {
    this.end?.shutdown();
    this.#queue('pending', () => request.oncomplete(0));
    return 0;
  }

  close(onClosed = () => {}, isReset = false): void {
    this.end?.close(isReset);
    this.host.handles.delete(this);
    this.#queue('closing', () => {
      this.#takeRequest()?.('ECANCELED');
      onClosed();
    });
  }

  reset(onClosed: () => void): number {
    this.close(onClosed, true);
    return 0;
  }

  #attach(end: End): void {
    this.end = end;
    end.timeouts = this.timeouts;
    end.onComplete = (code) => {
      const complete = this.#takeRequest();
      this.#queue('pending', () => complete?.(code));
    };
  }

  #takeRequest(): ((code?: string) => void) | undefined {
    const request = this.#request;
    this.#request = undefined;
    return request && ((code) => request.oncomplete(statusOf(code), this, request, true, true));
  }

  #queue(phase: Phase, callback: () => void): void {
    this.host.queue(phase, () => this.inContext(callback));
  }

  #writer(encoding: BufferEncoding) {
    return (request: Request, text: string) => this.#write(request, Buffer.from(text, encoding));
  }

  /** Newer versions of Node.js pass no request, and expect one in return if the write must wait. */
  #write(request: Request | null, bytes: Buffer): number | Request {
    const error = this.end?.isEstablished && !this.host.isGone ? this.end.write(bytes) : 'EPIPE';
    const isAsync = this.writeQueueSize > 0;
    const waiting = request ?? { writeStatus: null, oncomplete() {} };
    if (isAsync) this.#request = waiting;
    this.bytesWritten += bytes.length;
    stream.streamBaseState[stream.kBytesWritten] = bytes.length;
    stream.streamBaseState[stream.kLastWriteWasAsync] = Number(isAsync);
    if (stream.kLastWriteErr !== undefined) stream.streamBaseState[stream.kLastWriteErr] = 0;
    return isAsync && request === null ? waiting : statusOf(error);
  }
}

export const handleOf = (socket: Socket): unknown => Reflect.get(socket, '_handle');

export function timeoutsOf(socket: Socket): Timeouts | undefined {
  const handle = handleOf(socket);
  return handle instanceof SocketHandle ? handle.timeouts : undefined;
}

export class ListenerHandle extends Handle {
  /** Node.js sets this. */
  onconnection: (status: number, handle: SocketHandle) => void = () => {};
  readonly server: Server;
  #address: Address;
  #isListening = false;

  constructor(host: Host, address: Address, server: Server) {
    super(host);
    this.#address = address;
    this.server = server;
  }

  /** Gives the server a connection. */
  accept(end: End): void {
    this.inContext(() => this.onconnection(0, new SocketHandle(this.host, end)));
  }

  // Node.js calls the remaining members.

  listen(): number {
    const port = this.host.listen(this, this.#address.port);
    if (port === undefined) return statusOf('EADDRINUSE');
    this.#address = { ...this.#address, port };
    this.#isListening = true;
    return 0;
  }

  getsockname = (out: object): number => describeAddress(out, this.#address);

  close(): void {
    if (this.#isListening) this.host.stopListening(this.#address.port);
    this.#isListening = false;
  }
}
