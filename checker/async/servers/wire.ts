/** The protocol-independent types of an intercepted database connection: requests, responses, and the codec that frames them. */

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

/** Replaces control characters, which would disturb a terminal. */
export const printable = (text: string): string => text.replace(/\p{C}/gu, '·');
