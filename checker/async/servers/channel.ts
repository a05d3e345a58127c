/**
 * The transport of an intercepted database connection: Holds sits between the client library and its socket, and forwards, holds back or
 * injects whole messages.
 */

import type { Socket } from 'node:net';
import { type DivertedReads, divertReads } from './socket-reader.ts';
import { interceptClose, takeOver } from './socket-takeover.ts';
import { writeDirectly } from './sockets.ts';
import type { Codec, CodecListener, WireRequest, WireResponse } from './wire.ts';

interface ChannelListener extends CodecListener {
  /** Called after each read, once its responses and messages have been reported. */
  onRead(): void;
  /** The server has closed the connection. The client is notified next. */
  onEnd(): void;
  onClose(): void;
}

interface Injection<Wire> {
  readonly request: Wire;
  readonly matches: (response: WireResponse) => boolean;
  readonly resolve: (response: WireResponse | undefined) => void;
}

/** An intercepted socket, in terms of whole requests and responses. Holds can also send requests of its own on it. */
export class Channel<Wire extends WireRequest> {
  /** The socket that leads to the server. It is the client's until `closeClientEnd`. */
  socket: Socket;
  hasClient = true;
  readonly #codec: Codec<Wire>;
  readonly #listener: ChannelListener;
  #reads: DivertedReads;
  #stopIntercepting: (() => void) | undefined;
  #injection: Injection<Wire> | undefined;
  #hasEnded = false;

  constructor(socket: Socket, codec: Codec<Wire>, listener: ChannelListener) {
    this.socket = socket;
    this.#codec = codec;
    this.#listener = listener;
    this.#reads = this.#listen();
  }

  get isOpen(): boolean {
    return !this.#hasEnded && !this.socket.destroyed && !this.socket.writableEnded;
  }

  /** Whether the socket has emitted `close`, or its listeners have been removed so that the event would go unnoticed. */
  get hasClosed(): boolean {
    return !this.socket.listeners('close').includes(this.#close);
  }

  get isInjecting(): boolean {
    return this.#injection !== undefined;
  }

  toServer(request: Wire): void {
    this.#codec.expect(request);
    writeDirectly(this.socket, request.bytes);
  }

  toClient(bytes: Buffer): void {
    this.#reads.push(bytes);
  }

  /**
   * Sends a request that is invisible to the client. Resolves to undefined if the connection closes first.
   * @param matches recognises its response, if the client may still be waiting for one of its own
   */
  inject(
    request: Wire,
    matches: (response: WireResponse) => boolean = () => true,
  ): Promise<WireResponse | undefined> {
    if (!this.isOpen) return Promise.resolve(undefined);
    return new Promise((resolve) => {
      this.#injection = { request, matches, resolve };
      this.toServer(request);
    });
  }

  /** Closes the client's socket without notifying the server. Whatever is passed to the client from now on is discarded. */
  closeClientEnd(error?: Error): void {
    const client = this.socket;
    this.allowClose();
    client.off('close', this.#close);
    this.#reads.undo();
    this.socket = takeOver(client);
    this.#reads = this.#listen();
    this.hasClient = false;
    client.destroy(error);
  }

  /** Until `allowClose`, the client can close only its own end. */
  preventClose(): void {
    this.#stopIntercepting = interceptClose(this.socket, () => this.closeClientEnd());
  }

  allowClose(): void {
    this.#stopIntercepting?.();
  }

  /** Closes the socket without notifying the client, whose code therefore never continues. */
  closeSilently(): void {
    this.#endInjection();
    this.allowClose();
    this.socket.removeAllListeners().on('error', () => undefined);
    this.socket.destroy();
  }

  /** Gives the socket back to the client, with the bytes that Holds has read but not passed on. */
  detach(): void {
    const { request, response } = this.#codec.takeIncomplete();
    this.socket.off('close', this.#close);
    this.#reads.undo();
    if (request.length > 0) writeDirectly(this.socket, request);
    this.toClient(response);
  }

  #listen(): DivertedReads {
    this.socket.prependOnceListener('close', this.#close);
    return divertReads(this.socket, (bytes) => (bytes ? this.#read(bytes) : this.#end()));
  }

  #read(bytes: Buffer): void {
    this.#codec.readResponses(bytes, {
      ...this.#listener,
      onResponse: (response) => this.#route(response),
    });
    this.#listener.onRead();
  }

  #route(response: WireResponse): void {
    const injection = this.#injection;
    if (injection === undefined) this.#listener.onResponse(response);
    else if (injection.matches(response)) this.#endInjection(response);
    else {
      this.#codec.expect(injection.request);
      this.toClient(response.bytes);
    }
  }

  #endInjection(response?: WireResponse): void {
    this.#injection?.resolve(response);
    this.#injection = undefined;
  }

  #end(): void {
    this.#hasEnded = true;
    this.allowClose();
    this.#endInjection();
    this.#listener.onEnd();
    this.toClient(this.#codec.takeIncomplete().response);
    this.#reads.push(null);
  }

  readonly #close = (): void => {
    this.#endInjection();
    this.#reads.undo();
    this.#listener.onClose();
  };
}
