/** Encodes and decodes RESP, the wire protocol of Redis, in versions 2 and 3, for Holds's own client and for intercepted connections. */

import { printable } from '../wire.ts';

export class ErrorReply {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** Numbers and simple strings are bytes, too. A map is a list of its keys and values. */
export type Value = Buffer | null | ErrorReply | readonly Value[];

export interface RespFrame {
  readonly value: Value;
  readonly bytes: Buffer;
}

export type Command = readonly (string | Buffer)[];

type Parsed = { readonly value: Value; readonly end: number } | undefined;

const CRLF = Buffer.from('\r\n');

export function encode(command: Command): Buffer {
  const chunks = command.flatMap((arg) => [
    Buffer.from(`$${Buffer.byteLength(arg)}\r\n`),
    Buffer.from(arg),
    CRLF,
  ]);
  return Buffer.concat([Buffer.from(`*${command.length}\r\n`), ...chunks]);
}

function parseItems(bytes: Buffer, start: number, count: number): Parsed {
  const items: Value[] = [];
  let end = start;
  while (items.length < count) {
    const item = parse(bytes, end);
    if (item === undefined) return undefined;
    items.push(item.value);
    end = item.end;
  }
  return { value: items, end };
}

/** Returns undefined if the value is incomplete. */
function parse(bytes: Buffer, start: number): Parsed {
  const lineEnd = bytes.indexOf(CRLF, start);
  if (lineEnd < 0) return undefined;
  const type = bytes.toString('latin1', start, start + 1);
  const line = bytes.subarray(start + 1, lineEnd);
  const end = lineEnd + CRLF.length;
  if (type === '-') return { value: new ErrorReply(line.toString()), end };
  if (!'_$=!*~>%'.includes(type)) return { value: line, end };
  const size = Number(line.toString());
  if (type === '_' || size < 0) return { value: null, end };
  if ('*~>%'.includes(type)) return parseItems(bytes, end, type === '%' ? 2 * size : size);
  if (bytes.length < end + size + CRLF.length) return undefined;
  return { value: bytes.subarray(end, end + size), end: end + size + CRLF.length };
}

/** The value with which some bytes begin, or undefined if it is incomplete. */
export function firstFrame(stream: Buffer): RespFrame | undefined {
  const parsed = parse(stream, 0);
  return parsed && { value: parsed.value, bytes: stream.subarray(0, parsed.end) };
}

export const itemsOf = (value: Value | undefined): readonly Value[] =>
  Array.isArray(value) ? value : [];

export const buffersOf = (value: Value): Buffer[] => itemsOf(value).filter(Buffer.isBuffer);

export const stringOf = (value: Value | undefined): string =>
  Buffer.isBuffer(value) ? value.toString() : '';

export function formatValue(value: Value): string {
  if (value === null) return 'null';
  if (value instanceof ErrorReply) return `✗ ${printable(value.text)}`;
  if (Buffer.isBuffer(value)) return printable(value.toString());
  return `[${value.map(formatValue).join(', ')}]`;
}
