/** Measures and wraps the text in diagrams. Widths are estimated without a font, so that the layout is the same on every machine. */

import { sumOf } from '../../language/collections.ts';
import { escapeInvisible } from '../../language/values/escape.ts';

/** A font. The size is in pixels. */
export interface TextStyle {
  readonly size: number;
  readonly colour: string;
  readonly bold?: boolean;
}

/** Lines of text in one style. */
export interface Paragraph {
  readonly lines: readonly string[];
  readonly style: TextStyle;
}

/** The same font, larger. */
export const scaleFont = (style: TextStyle, scale: number): TextStyle => ({
  ...style,
  size: style.size * scale,
});

/** The height of a line, as a multiple of the font size. */
export const LINE_HEIGHT = 1.2;

/** The default maximum number of lines in a paragraph. */
const MAX_LINES = 8;

/** More characters than a line can hold. */
const MAX_LINE_LENGTH = 1250;

/** A line that ends in the first words of a field, after a comma. */
const UNFINISHED_FIELD = /^(.*,) ([^ ,]+(?: [^ ,]+)?)$/;

/** A line that ends in the beginning of the list that replaces another. */
const UNFINISHED_LIST = /^(.*\]) (→(?: \[[^\]]*)?)$/;

/**
 * Wraps a string to a maximum width, between fields where possible. Lines after the first are indented.
 * @param maxLines the rest is truncated, so a text that names several changed fields must have no limit
 */
export function wrapText(
  text: string,
  style: TextStyle,
  width: number,
  maxLines = MAX_LINES,
): Paragraph {
  const lines: string[] = [];
  let line = '';
  for (const word of escapeInvisible(text.slice(0, maxLines * MAX_LINE_LENGTH))
    .split(' ')
    .flatMap((token) => splitWord(token, style, width))) {
    const candidate = line === '' ? word : `${line} ${word}`;
    if (line === '' || textWidth(candidate, style) <= width) {
      line = candidate;
      continue;
    }
    const [, finished, field] = UNFINISHED_LIST.exec(line) ?? UNFINISHED_FIELD.exec(line) ?? [];
    const carried = `${INDENT}${field} ${word}`;
    const isCarried = finished !== undefined && textWidth(carried, style) <= width;
    lines.push(isCarried ? finished : line);
    line = isCarried ? carried : `${INDENT}${word}`;
  }
  lines.push(line);
  return { lines: lines.length > maxLines ? [...lines.slice(0, maxLines), '…'] : lines, style };
}

export const heightOf = (paragraphs: readonly Paragraph[]): number =>
  sumOf(paragraphs, ({ lines, style }) => lines.length * style.size * LINE_HEIGHT);

export const widthOfAll = (paragraphs: readonly Paragraph[]): number =>
  Math.max(
    0,
    ...paragraphs.flatMap(({ lines, style }) => lines.map((line) => textWidth(line, style))),
  );

/** Estimates the width of a string, generously enough for the wider common sans-serif fonts. */
export function textWidth(text: string, { size, bold = false }: TextStyle): number {
  let ems = 0;
  for (const character of text) ems += emsOf(character);
  return ems * size * (bold ? 1.12 : 1);
}

/** No-break spaces, since SVG drops others at the start of a line. */
const INDENT = '\u00a0\u00a0';

function emsOf(character: string): number {
  if (/[iljI.,:;'|!\s]/.test(character)) return 0.33;
  if (/[ftr()[\]"/-]/.test(character)) return 0.42;
  if (/[mwMW@%]/.test(character)) return 0.95;
  if (/[A-Z→−+…]/.test(character)) return 0.8;
  return character < '\u2000' ? 0.63 : 1;
}

/** Splits a word into chunks that fit a width, after a comma where possible, as in JSON. */
function splitWord(word: string, style: TextStyle, width: number): readonly string[] {
  if (textWidth(word, style) <= width) return [word];
  const chunks: string[] = [];
  let chunk = '';
  for (const character of word) {
    while (chunk !== '' && textWidth(`${INDENT}${chunk}${character}`, style) > width) {
      const end = chunk.lastIndexOf(',') + 1 || chunk.length;
      chunks.push(chunk.slice(0, end));
      chunk = chunk.slice(end);
    }
    chunk += character;
  }
  return [...chunks, chunk];
}
