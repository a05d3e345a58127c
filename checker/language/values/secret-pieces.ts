/**
 * Hides the pieces of a secret that has been cut on a network. The code may store, shorten or echo them, so any few consecutive characters of
 * that secret count as a piece. Ordinary words may match too, which is why only the executions with such a cut are affected.
 */

/** The name of the variable for each string that must be hidden. */
export type SecretStrings = ReadonlyMap<string, string>;

/** The place of a secret, or of a piece of it, in a string. */
export interface SecretSpan {
  readonly start: number;
  readonly end: number;
  readonly name: string;
}

/** A string that consists of nothing but a piece is hidden from this length on. */
export const MIN_PIECE_LENGTH = 4;

let pieces = new Map<string, string>();

export const hasPieces = (): boolean => pieces.size > 0;

export const countPieces = (): number => pieces.size;

export const forgetPieces = (): void => pieces.clear();

export function notePieces(more: SecretStrings): void {
  for (const [piece, name] of more) pieces.set(piece, name);
}

/** Begins an execution without pieces. The result brings the earlier ones back, because warnings and errors quote any execution. */
export function setPiecesAside(): () => void {
  const earlier = pieces;
  pieces = new Map();
  return () => {
    const later = pieces;
    pieces = earlier;
    notePieces(later);
  };
}

/** The occurrences of some strings, in order. Those that overlap, once `extend` has been applied to them, are joined. */
export function spansOf(
  text: string,
  strings: SecretStrings,
  extend: (text: string, span: SecretSpan) => SecretSpan = (_, span) => span,
): readonly SecretSpan[] {
  const found: SecretSpan[] = [];
  for (const [string, name] of strings)
    for (let start = text.indexOf(string); start >= 0; start = text.indexOf(string, start + 1))
      found.push({ start, end: start + string.length, name });
  const joined: SecretSpan[] = [];
  for (const span of found.sort((a, b) => a.start - b.start).map((one) => extend(text, one))) {
    const last = joined.at(-1);
    if (last === undefined || span.start >= last.end) joined.push(span);
    else if (span.end > last.end) joined[joined.length - 1] = { ...last, end: span.end };
  }
  return joined;
}

/** Replaces each piece by `$NAME…`. */
export function withoutPieces(text: string): string {
  if (!hasPieces()) return text;
  const trimmed = text.trim();
  for (const [piece, name] of trimmed.length < MIN_PIECE_LENGTH ? [] : pieces)
    if (piece.includes(trimmed)) return text.replace(trimmed, () => `$${name}…`);
  return spansOf(text, pieces).reduceRight(
    (rest, { start, end, name }) => `${rest.slice(0, start)}$${name}…${rest.slice(end)}`,
    text,
  );
}
