/** The protocol-independent parts of a database connection: requests, responses, and their framing. */

import type { Response, ServerRequest, TaskRef } from './contract.ts';

/** The bytes that a client sends before it waits for the server. */
export interface WireRequest extends Omit<ServerRequest, 'task'> {
  readonly bytes: Buffer;
  /** Only a `step` is scheduled. The others touch no data and pass by themselves, and a `setting` appears in traces. */
  readonly kind: 'step' | 'setting' | 'housekeeping';
  /** The name of a statement or command that a task may not send, because Holds cannot schedule or undo it. */
  readonly forbidden?: string | undefined;
}

export type QueuedRequest<Task extends TaskRef, Wire extends WireRequest> = Wire &
  ServerRequest<Task> & {
    /** The name of the task or hook that has written it. */
    readonly sender?: string | undefined;
    /** Rises with each request that a client writes, on any connection. */
    readonly number: number;
  };

export interface WireResponse extends Response {
  readonly bytes: Buffer;
}

export interface CodecListener {
  onResponse(response: WireResponse): void;
  /** A notification or a published message. */
  onMessage(message: WireResponse): void;
  /** Anything else that no request has asked for, such as the error with which a server shuts down. */
  onOther(bytes: Buffer): void;
}

/** The framing of a protocol, for one connection. */
export interface Codec<Wire extends WireRequest> {
  /** Returns the requests that these bytes of the client complete. */
  readRequests(bytes: Buffer): readonly Wire[];
  /** Notes that a request has been sent, so that the end of its response can be recognised. */
  expect(request: Wire): void;
  readResponses(bytes: Buffer, listener: CodecListener): void;
  /** Removes the bytes of an incomplete request and of an incomplete response. */
  takeIncomplete(): { readonly request: Buffer; readonly response: Buffer };
}

/** Splits a stream of bytes into the frames of a wire protocol. */
export class FrameReader<Frame extends { readonly bytes: Buffer }> {
  readonly #firstFrame: (bytes: Buffer) => Frame | undefined;
  #rest: Buffer = Buffer.alloc(0);

  /** @param firstFrame returns the frame with which some bytes begin, or undefined if it is incomplete */
  constructor(firstFrame: (bytes: Buffer) => Frame | undefined) {
    this.#firstFrame = firstFrame;
  }

  /** Returns the frames that these bytes complete. */
  read(bytes: Buffer): readonly Frame[] {
    this.#rest = this.#rest.length === 0 ? bytes : Buffer.concat([this.#rest, bytes]);
    const frames: Frame[] = [];
    for (let frame = this.#firstFrame(this.#rest); frame; frame = this.#firstFrame(this.#rest)) {
      frames.push(frame);
      this.#rest = this.#rest.subarray(frame.bytes.length);
    }
    return frames;
  }

  /** Removes the bytes of an incomplete frame. */
  takeRest(): Buffer {
    const rest = this.#rest;
    this.#rest = Buffer.alloc(0);
    return rest;
  }
}

/** Replaces control characters, which would disturb a terminal. */
export const printable = (text: string): string => text.replace(/\p{C}/gu, '·');
