/** Decodes binary data as UTF-8 without merging different values, for the real Redis and for its fake. */

/** A sequence that may be a character of UTF-8, or else a single byte outside ASCII. */
const SEQUENCE =
  /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[\x80-\xff]/g;

/** @param escape the text for a byte that is not UTF-8, or that belongs to a real U+FFFD, which would look like such a byte */
export function decodeEscaping(buffer: Buffer, escape: (byte: number) => string): string {
  const text = buffer.toString();
  if (!text.includes('\ufffd')) return text;
  return buffer.toString('latin1').replace(SEQUENCE, (sequence) => {
    const bytes = Buffer.from(sequence, 'latin1');
    const character = bytes.toString();
    return character.includes('\ufffd') ? Array.from(bytes, escape).join('') : character;
  });
}
