/** Writes text in the DOT language, so that Graphviz never takes it for syntax. */

import { escapeInvisible } from '../../language/values/escape.ts';
import { clip, WIDTH, wrapLines } from '../text/layout.ts';

/** Graphviz interprets backslashes and character entities in labels. */
export const escapeDot = (text: string): string =>
  escapeInvisible(text).replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('&', '&amp;');

/** The punctuation of traces in ASCII, because the bundled Graphviz warns about other characters. */
const toAscii = (text: string): string =>
  text
    .replaceAll('→', '->')
    .replaceAll('…', '...')
    .replaceAll('≠', '!=')
    .replaceAll('≤', '<=')
    .replaceAll('‹', '<')
    .replaceAll('›', '>')
    .replaceAll('⏎', '\\n')
    .replaceAll(/[−–]/g, '-')
    .replaceAll(/[“”]/g, '"')
    .replaceAll('\u00a0', ' ');

/** A left-aligned label, with a source line for each of its lines. It is a plain string, because the bundled Graphviz cannot parse HTML. */
export const dotLabel = (lines: readonly string[]): string =>
  `label=${lines.map((line) => `\n    "${escapeDot(toAscii(line))}\\l"`).join(' +')}`;

/** The lines of a comment. Very long words are truncated, because Graphviz limits the length of a token. */
export const dotComment = (text: string): readonly string[] =>
  wrapLines(text).map((line) => `// ${clip(escapeInvisible(line), 2 * WIDTH)}`.trimEnd());
