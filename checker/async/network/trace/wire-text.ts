/** Describes the writes in one direction of a connection: HTTP by its first line and body, WebSocket frames unmasked, and text as text. */

import { ModelError, thrownMessage } from '../../../language/errors.ts';
import { redactProse } from '../../../language/values/secrets.ts';
import { truncateLine } from '../../tasks/step-text.ts';
import { type SecretInWrite, secretsIn } from '../search/secret-cuts.ts';
import type { NetworkOptions } from '../types.ts';

const HTTP_HEAD = /^(?:([A-Z]+ \S+) HTTP\/1\.[01]|HTTP\/1\.[01] (\d{3})[^\r]*)\r\n/;
const CONTROL_FRAMES: Readonly<Record<number, string>> = { 8: 'close', 9: 'ping', 10: 'pong' };

/** `shortening.ts` chooses from this many characters. */
const MAX_LENGTH = 1000;

/** Whether a payload is text is decided by this many bytes. */
const MAX_EXAMINED = 8192;

/** The description of a response that only completes a WebSocket handshake. */
export const UPGRADED = 'WebSocket accepted';

export class WireText {
  readonly #describe: NetworkOptions['describe'];
  #mode: 'plain' | 'chunks' | 'frames' = 'plain';
  /** The beginning of a chunk or frame whose rest has not been written. */
  #rest: Buffer = Buffer.alloc(0);
  readonly #payloads: Buffer[] = [];

  constructor(describe: NetworkOptions['describe']) {
    this.#describe = describe;
  }

  /** Call it for each write, in order. Ask for the text as late as possible, because later writes may complete a secret. */
  next(write: Buffer): () => string {
    const parts: Part[] = [];
    this.#rest = Buffer.concat([this.#rest, write]);
    for (let part = this.#part(); part; part = this.#part()) {
      this.#rest = this.#rest.subarray(part.size);
      parts.push(part);
    }
    const nothing = this.#rest.length > 0 ? 'the start of a message' : 'the end of the body';
    return () => {
      const texts = parts.map(({ text }) => (typeof text === 'string' ? text : text()));
      return truncateLine(redactProse(texts.join(' ')), MAX_LENGTH) || nothing;
    };
  }

  #part(): Part | undefined {
    const bytes = this.#rest;
    if (bytes.length === 0) return undefined;
    if (this.#mode === 'frames') return this.#frame(bytes);
    if (this.#mode === 'chunks') return this.#chunk(bytes);
    return this.#head(bytes) ?? { size: bytes.length, text: this.#payload(bytes) };
  }

  #head(bytes: Buffer): Part | undefined {
    const end = bytes.indexOf('\r\n\r\n');
    const head = bytes.toString('latin1', 0, Math.max(0, end + 2));
    const [match, request, status] = HTTP_HEAD.exec(head) ?? [];
    if (match === undefined) return undefined;
    const isUpgrade = /^upgrade: *websocket/im.test(head);
    if (isUpgrade) this.#mode = 'frames';
    else if (/^transfer-encoding:.*chunked/im.test(head)) this.#mode = 'chunks';
    const upgrade = request ? `WebSocket ${request.replace(/^GET /, '')}` : UPGRADED;
    return { size: end + 4, text: isUpgrade ? upgrade : (request ?? `HTTP ${status}`) };
  }

  /** RFC 9112, section 7.1. */
  #chunk(bytes: Buffer): Part | undefined {
    const start = bytes.indexOf('\r\n') + 2;
    if (start < 2) return undefined;
    const length = Number.parseInt(bytes.toString('latin1', 0, start), 16) || 0;
    const size = length === 0 ? bytes.indexOf('\r\n\r\n') + 4 : start + length + 2;
    if (size < 4 || size > bytes.length) return undefined;
    if (length === 0) this.#mode = 'plain';
    return { size, text: length === 0 ? '' : this.#payload(bytes.subarray(start, start + length)) };
  }

  #frame(bytes: Buffer): Part | undefined {
    const frame = frameIn(bytes);
    const control = CONTROL_FRAMES[bytes.readUInt8() & 15];
    return (
      frame && {
        size: frame.size,
        text: control ? `WebSocket ${control}` : this.#payload(frame.payload),
      }
    );
  }

  #payload(bytes: Buffer): Part['text'] {
    const all = this.#payloads;
    const index = all.push(bytes) - 1;
    const secrets = () => secretsIn(all.slice(0, index), bytes, all.slice(index + 1));
    // The receiver may show a part of a secret before anyone asks for this text.
    secrets();
    try {
      const text = this.#describe?.(Buffer.from(bytes)) ?? undefined;
      return text === undefined ? () => plainText(withNames(bytes, secrets())) : String(text);
    } catch (error) {
      throw new ModelError(`network.describe failed: ${thrownMessage(error)}`, { cause: error });
    }
  }
}

/** The WebSocket frame with which some bytes begin, unmasked: RFC 6455, section 5.2. */
export function frameIn(bytes: Buffer): { size: number; payload: Buffer } | undefined {
  const [, second = 0] = bytes;
  const lengthBytes = { 126: 2, 127: 8 }[second & 127] ?? 0;
  const maskAt = 2 + lengthBytes;
  const start = maskAt + (second & 128 ? 4 : 0);
  if (bytes.length < start) return undefined;
  const used = Math.min(lengthBytes, 6);
  const size = start + (used === 0 ? second & 127 : bytes.readUIntBE(maskAt - used, used));
  if (bytes.length < size) return undefined;
  const mask = bytes.subarray(maskAt, start);
  const payload = bytes.subarray(start, size).map((byte, index) => byte ^ (mask[index % 4] ?? 0));
  return { size, payload: Buffer.from(payload) };
}

interface Part {
  readonly size: number;
  readonly text: string | (() => string);
}

/** Replaces each secret by its name, so that its characters do not decide how the bytes are shown. */
const withNames = (bytes: Buffer, secrets: readonly SecretInWrite[]): Buffer =>
  secrets.reduceRight((rest, { start, end, name, isPart }) => {
    const placeholder = Buffer.from(isPart ? `$${name}…` : `$${name}`);
    return Buffer.concat([rest.subarray(0, start), placeholder, rest.subarray(end)]);
  }, bytes);

/** Text in quotes. In other bytes, the runs of text stay readable, including the ellipsis after the name of a secret. */
function plainText(all: Buffer): string {
  const bytes = all.subarray(0, MAX_EXAMINED);
  const text = new TextDecoder().decode(bytes, { stream: bytes.length < all.length });
  if (!/[^\P{C}\r\n\t]|\uFFFD/u.test(text)) return `‹${text.replaceAll(/\r?\n/g, '⏎')}›`;
  const runs = bytes.toString('latin1').split(/((?:[ -~]|\xe2\x80\xa6){4,})/);
  return runs
    .map((run) => Buffer.from(run, 'latin1'))
    .map((run, index) => (index % 2 ? `‹${run}›` : run.toString('hex').replace(/^(?=.)/, '0x')))
    .join('');
}
