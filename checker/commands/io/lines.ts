/** Reads logs and histories line by line, since they may be too large for one string. */

import { closeSync, openSync, readSync } from 'node:fs';
import { UsageError } from '../../language/errors.ts';
import { describeEncodingError } from '../../loading/encoding.mjs';
import { LINE_END } from '../../systems/log/entries.ts';

/** The size of the chunks in which a file is read, in bytes. */
const CHUNK_SIZE = 2 ** 20;

const LINE_FEED = 10;
const CARRIAGE_RETURN = 13;

/** The lines of a file, whatever their ends, and without a byte-order mark. The last one is empty if the file ends with a line end. */
export function* readLines(path: string): Generator<string> {
  let number = 0;
  let endsWithNewline = true;
  for (const lines of readLineChunks(path)) {
    const encodingError = describeEncodingError(lines);
    if (encodingError !== undefined)
      throw new UsageError(`${path} cannot be read after line ${number}: ${encodingError}.`);
    const parts = lines.toString().split(LINE_END);
    endsWithNewline = parts.at(-1) === '';
    for (const line of endsWithNewline ? parts.slice(0, -1) : parts)
      yield number++ === 0 ? line.replace(/^\ufeff/, '') : line;
  }
  if (endsWithNewline) yield '';
}

/** The bytes of a file, in chunks that end with a line. */
function* readLineChunks(path: string): Generator<Buffer> {
  const file = ifExisting(path, () => openSync(path, 'r'));
  if (file === undefined) throw new UsageError(`The file ${path} does not exist.`);
  const chunk = Buffer.allocUnsafe(CHUNK_SIZE);
  const read = () => ifExisting(path, () => readSync(file, chunk)) ?? 0;
  let rest = Buffer.alloc(0);
  try {
    for (let size = read(); size > 0; size = read()) {
      const bytes = Buffer.concat([rest, chunk.subarray(0, size)]);
      // Neither byte occurs inside a UTF-8 character. A final carriage return is held back, because a line feed may follow it.
      const end =
        bytes.lastIndexOf(LINE_FEED) + 1 || bytes.subarray(0, -1).lastIndexOf(CARRIAGE_RETURN) + 1;
      rest = bytes.subarray(end);
      if (end > 0) yield bytes.subarray(0, end);
    }
    if (rest.length > 0) yield rest;
  } finally {
    closeSync(file);
  }
}

/**
 * The result of `read`, or undefined if the file or folder does not exist.
 * @throws UsageError in one line if it exists and cannot be read
 */
export function ifExisting<T>(path: string, read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    if ('code' in error && (error.code === 'ENOENT' || error.code === 'ENOTDIR')) return undefined;
    throw new UsageError(`${path} cannot be read: ${error.message}.`);
  }
}
