import { isUtf8 } from 'node:buffer';

/**
 * Explains why a file is not valid UTF-8, and how to fix it; undefined if it is valid. Invalid bytes would be decoded silently to a
 * replacement character, which could make different strings in a model or a log equal.
 * @param firstLine the number of the line with which the bytes begin
 */
export function describeEncodingError(bytes, firstLine = 1) {
  const [first, second] = bytes;
  const isUtf16 = (first === 0xff && second === 0xfe) || (first === 0xfe && second === 0xff);
  // Without a byte-order mark, one byte of the first character is zero.
  if (isUtf16 || first === 0 || second === 0) return 'it is encoded as UTF-16; save it as UTF-8';
  if (isUtf8(bytes)) return undefined;
  // A line feed byte never occurs inside another character, so each line can be tested separately.
  let line = firstLine;
  let start = 0;
  for (let end = bytes.indexOf(10); end !== -1 && isUtf8(bytes.subarray(start, end)); line++) {
    start = end + 1;
    end = bytes.indexOf(10, start);
  }
  return `line ${line} is not valid UTF-8; if the file is encoded as Latin-1 or Windows-1252, save it as UTF-8`;
}
