/** Encodes and decodes the messages of PostgreSQL's wire protocol, version 3, for Holds's own client and for intercepted connections. */

import { FrameReader } from '../wire.ts';

export interface PostgresMessage {
  /** One character, such as `Q` for a query. */
  readonly type: string;
  readonly body: Buffer;
  /** The whole message. */
  readonly bytes: Buffer;
}

const PROTOCOL_MAJOR = 3;
const HEADER = 5;

/** The message with which some bytes begin, or undefined if it is incomplete. */
export function firstMessage(stream: Buffer): PostgresMessage | undefined {
  if (stream.length < HEADER || stream.length <= stream.readUInt32BE(1)) return undefined;
  const bytes = stream.subarray(0, Math.max(HEADER, stream.readUInt32BE(1) + 1));
  return { type: bytes.toString('latin1', 0, 1), body: bytes.subarray(HEADER), bytes };
}

export const parseMessages = (bytes: Buffer = Buffer.alloc(0)): readonly PostgresMessage[] =>
  new FrameReader(firstMessage).read(bytes);

export const bytesOf = (messages: readonly PostgresMessage[]): Buffer =>
  Buffer.concat(messages.map(({ bytes }) => bytes));

export function message(type: string, body: string | Buffer = ''): PostgresMessage {
  const bytes = Buffer.concat([Buffer.from(`${type}\0\0\0\0`), Buffer.from(body)]);
  bytes.writeUInt32BE(bytes.length - 1, 1);
  return { type, body: bytes.subarray(HEADER), bytes };
}

export const queryMessage = (sql: string): PostgresMessage => message('Q', `${sql}\0`);

/** @param types the number of parameters whose types it names, followed by the ids of these types */
export const prepareMessage = (name: string, sql: string, types: Buffer): PostgresMessage =>
  message('P', Buffer.concat([Buffer.from(`${name}\0${sql}\0`), types]));

export const errorMessage = (code: string, text: string): PostgresMessage =>
  message('E', `SERROR\0VERROR\0C${code}\0M${text}\0\0`);

/** The first message of a connection, which has no type. */
export function startupMessage(parameters: Readonly<Record<string, string>>): Buffer {
  const bytes = Buffer.from(`${'\0'.repeat(8)}${Object.entries(parameters).flat().join('\0')}\0\0`);
  bytes.writeUInt32BE(bytes.length, 0);
  bytes.writeUInt16BE(PROTOCOL_MAJOR, 4);
  return bytes;
}

/** The database that a startup message asks for, or undefined if the bytes are something else, such as a request for TLS. */
export function requestedDatabase(bytes: Buffer): string | undefined {
  if (bytes.length < 8 || bytes.readUInt16BE(4) !== PROTOCOL_MAJOR) return undefined;
  const strings = bytes.toString('utf8', 8).split('\0');
  const parameter = (name: string) =>
    strings.find((_, index) => index % 2 === 1 && strings[index - 1] === name);
  return parameter('database') ?? parameter('user');
}

/** The values of a row, or the parameters of a Bind message from their count on. */
export function cellsOf(body: Buffer): readonly (Buffer | null)[] {
  let offset = 2;
  return Array.from({ length: body.readUInt16BE(0) }, () => {
    const size = body.readInt32BE(offset);
    const start = offset + 4;
    offset = start + Math.max(0, size);
    return size < 0 ? null : body.subarray(start, offset);
  });
}

/** The first value of the first row, as a string. */
export function firstValue(messages: readonly PostgresMessage[]): string | undefined {
  const row = messages.find(({ type }) => type === 'D');
  return row && cellsOf(row.body)[0]?.toString();
}

/** The first two strings of a message, and the offset after them. */
export function twoStrings(body: Buffer): readonly [string, string, number] {
  const middle = body.indexOf(0);
  const end = body.indexOf(0, middle + 1);
  return [body.toString('utf8', 0, middle), body.toString('utf8', middle + 1, end), end + 1];
}

interface ServerError {
  /** The SQLSTATE. */
  readonly code: string;
  readonly text: string;
}

export function findServerError(messages: readonly PostgresMessage[]): ServerError | undefined {
  const error = messages.find(({ type }) => type === 'E');
  if (error === undefined) return undefined;
  const fields = error.body.toString().split('\0');
  const field = (letter: string) =>
    fields.find((entry) => entry.startsWith(letter))?.slice(1) ?? '';
  return { code: field('C'), text: field('M') };
}
