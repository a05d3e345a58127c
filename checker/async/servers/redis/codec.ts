/**
 * Groups the RESP frames of an intercepted Redis connection into whole requests and responses, and tracks its transactions and
 * subscriptions, so that each command can be one step of the search.
 */

import type { SessionChanges } from '../sessions/changes.ts';
import { type Codec, type CodecListener, FrameReader, type WireResponse } from '../wire.ts';
import { type RedisRequest, toRedisRequest } from './commands.ts';
import { ErrorReply, firstFrame, formatValue, itemsOf, type RespFrame, stringOf } from './resp.ts';

export function toWireResponse({ value, bytes }: RespFrame): WireResponse {
  if (value instanceof ErrorReply) return { bytes, text: formatValue(value), signature: 'error' };
  const signature = Array.isArray(value) ? `${value.length} values` : 'value';
  return { bytes, text: `→ ${formatValue(value)}`, signature: value === null ? 'null' : signature };
}

/** A subscription that was made during the check. */
interface Subscription {
  readonly channel: Buffer;
  /** The command that ends it. */
  readonly undo: string;
}

export class RedisCodec implements Codec<RedisRequest> {
  database = '0';
  /** Whether the server may send messages. */
  isSubscriber = false;
  /** The subscriptions, by the request that made each. */
  readonly subscriptions = new Map<string, Subscription>();
  isInMulti = false;
  isWatching = false;
  readonly #fromClient = new FrameReader(firstFrame);
  readonly #fromServer = new FrameReader(firstFrame);
  readonly #response: Buffer[] = [];
  /** The commands that the client has written since MULTI. */
  #queued: string[] | undefined;
  #sent: RedisRequest | undefined;
  #missingReplies = 0;
  /** The server counts the subscriptions to shard channels apart from the others. */
  readonly #counts = { shards: 0, others: 0 };
  /** In version 2 of the protocol, a subscriber gets messages as plain arrays, and no other replies that look like them. */
  #getsPlainMessages = false;
  readonly #changes: SessionChanges;

  constructor(changes: SessionChanges) {
    this.#changes = changes;
  }

  get hasSubscriptions(): boolean {
    return this.#counts.shards + this.#counts.others > 0;
  }

  readRequests(bytes: Buffer): readonly RedisRequest[] {
    return this.#fromClient.read(bytes).map((frame) => {
      const command = itemsOf(frame.value).filter(Buffer.isBuffer);
      return this.#withinTransaction(toRedisRequest(command, frame.bytes));
    });
  }

  expect(request: RedisRequest): void {
    const isSubscription = request.name.endsWith('SUBSCRIBE');
    this.#sent = request;
    this.#missingReplies = isSubscription ? Math.max(1, request.args.length) : 1;
    this.isSubscriber ||= isSubscription;
  }

  readResponses(bytes: Buffer, listener: CodecListener): void {
    for (const frame of this.#fromServer.read(bytes)) {
      const [kind, ...rest] = itemsOf(frame.value);
      const isPush = frame.bytes.toString('latin1', 0, 1) === '>';
      const isMessage = /^([ps]?message|invalidate)$/.test(stringOf(kind));
      const isPubSub = isPush || this.#getsPlainMessages;
      if (isPubSub || this.#sent?.name.endsWith('SUBSCRIBE')) this.#noteConfirmation(frame, isPush);
      if (isMessage && isPubSub)
        listener.onMessage({
          ...frame,
          text: rest.map(formatValue).join(' '),
          signature: 'message',
        });
      else if (this.#missingReplies === 0) listener.onOther(frame.bytes);
      else this.#addReply(frame, listener);
    }
  }

  takeIncomplete() {
    return {
      request: this.#fromClient.takeRest(),
      response: Buffer.concat([...this.#response.splice(0), this.#fromServer.takeRest()]),
    };
  }

  #noteConfirmation({ value }: RespFrame, isPush: boolean): void {
    const [kind, channel, count] = itemsOf(value);
    const [, prefix, negation] = /^([ps]?)(un)?subscribe$/.exec(stringOf(kind)) ?? [];
    if (prefix === undefined || !Buffer.isBuffer(channel)) return;
    const group = prefix === 's' ? 'shards' : 'others';
    const isAdded = Number(stringOf(count)) > this.#counts[group];
    this.#counts[group] = Number(stringOf(count));
    this.#getsPlainMessages = !isPush && this.hasSubscriptions;
    const request = `${prefix}subscribe ${channel}`;
    if (negation) {
      if (this.subscriptions.delete(request)) this.#changes.noteUndone(request);
      return;
    }
    this.#changes.noteRequest(request);
    if (isAdded) this.subscriptions.set(request, { channel, undo: `${prefix}unsubscribe` });
  }

  /** The commands after MULTI do nothing until EXEC, which is the step for all of them. */
  #withinTransaction(request: RedisRequest): RedisRequest {
    const queued = this.#queued;
    const { timeout: _, ...nonBlocking } = request;
    if (request.name === 'MULTI') this.#queued = [];
    else if (queued === undefined) return request;
    else if (request.name === 'EXEC' || request.name === 'DISCARD') this.#queued = undefined;
    else queued.push(request.text);
    if (request.name === 'EXEC') return { ...request, text: `MULTI ${queued?.join('; ')} EXEC` };
    const forbidden = request.name === 'SELECT' ? 'SELECT inside MULTI' : request.forbidden;
    return { ...nonBlocking, kind: 'housekeeping', forbidden };
  }

  #addReply({ value, bytes }: RespFrame, listener: CodecListener): void {
    const hasFailed = value instanceof ErrorReply;
    this.#response.push(bytes);
    this.#missingReplies = hasFailed ? 0 : this.#missingReplies - 1;
    if (this.#missingReplies > 0) return;
    if (this.#sent && (!hasFailed || this.#sent.name === 'EXEC')) this.#noteEffect(this.#sent);
    listener.onResponse(toWireResponse({ value, bytes: Buffer.concat(this.#response.splice(0)) }));
  }

  #noteEffect({ name, args }: RedisRequest): void {
    if (name === 'SELECT') this.database = String(Number(stringOf(args[0])));
    if (name === 'RESET') [this.database, this.#getsPlainMessages] = ['0', false];
    if (name === 'MULTI') this.isInMulti = true;
    if (name === 'WATCH' || name === 'UNWATCH') this.isWatching = name === 'WATCH';
    if (['EXEC', 'DISCARD', 'RESET'].includes(name))
      [this.isInMulti, this.isWatching] = [false, false];
  }
}
