/** Recognises a secret inside Base64, as in the header of HTTP's Basic authentication, wherever it lies in the encoded bytes. */

import type { SecretSpan } from './secret-pieces.ts';

/**
 * The characters of Base64 that depend only on the given bytes, for each of their three alignments. Each comes in the standard alphabet, the
 * URL-safe one, and percent-encoded.
 * @param bytes one character for each
 */
export const base64SpellingsOf = (bytes: string): readonly string[] =>
  [0, 1, 2]
    .map((offset) =>
      btoa(' '.repeat(offset) + bytes).slice(
        Math.ceil((offset * 4) / 3),
        Math.floor(((offset + bytes.length) * 4) / 3),
      ),
    )
    .flatMap((text) => [
      text,
      text.replaceAll('+', '-').replaceAll('/', '_'),
      encodeURIComponent(text),
    ]);

const DIGIT = /[a-z\d]/i;
const ENDING = /[a-z\d]*(?:=|%3D){0,2}/iy;

/**
 * Extends a spelling to the Base64 around it, because the neighbouring characters have some bits of the secret, and the padding tells its
 * length. It stops at a symbol, which is rare in encoded text, but separates the parts of a path or a name.
 */
export function wholeBase64(text: string, span: SecretSpan): SecretSpan {
  let { start } = span;
  // The letter of an escape sequence, such as `\n`, stays.
  while (DIGIT.test(text.charAt(start - 1)) && text[start - 2] !== '\\') start--;
  ENDING.lastIndex = span.end;
  ENDING.test(text);
  return { ...span, start, end: ENDING.lastIndex };
}
