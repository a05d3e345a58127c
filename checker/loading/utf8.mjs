// @ts-check
// Other bytes would be decoded silently to a replacement character, which could make different strings in a model or a log equal.
import { isUtf8 } from 'node:buffer';

export const NOT_UTF8 = 'it is not UTF-8 text; save it as UTF-8, without compression';

/**
 * The text of a file, without a byte-order mark.
 * @param {Uint8Array} bytes
 * @throws an Error whose message can follow the name of the file
 */
export function decodeUtf8(bytes) {
  if (!isUtf8(bytes)) throw new Error(NOT_UTF8);
  return new TextDecoder().decode(bytes);
}
