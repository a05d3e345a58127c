/** Fits a report to the terminal that shows it. Text for a pipe or a file is the same whatever the terminal. */

import { lineWidth, withLineWidth } from '../text/layout.ts';
import { commandLine } from './command-line.ts';

export interface Stream {
  readonly isTerminal: boolean;
  readonly columns: number;
}

/** Tables need this many columns, so a narrower terminal gets the same layout. */
const MIN_WIDTH = 80;

/** Formats a report for a stream. In a terminal, paragraphs and tables take its width, and any line that is still too long is broken. */
export const fitTo = ({ isTerminal, columns }: Stream, format: () => string): string =>
  isTerminal
    ? withLineWidth(Math.max(MIN_WIDTH, columns), () =>
        format().split('\n').flatMap(breakLine).join('\n'),
      )
    : format();

// biome-ignore lint/suspicious/noControlCharactersInRegex: colour codes begin with the escape character.
const COLOUR = /\u001b\[\d+m/g;

const fits = (line: string): boolean => line.replaceAll(COLOUR, '').length <= lineWidth();

/** A word with the spaces before it. A short string literal or the key of a warning counts as one word, so that it can be copied. */
const WORD = / *(?:'[^']{1,70}'\S*|\[[^\]]{1,70}\]\S*|\S+)/g;

/** Removes the padding of a line that is too long, and breaks it between words. A command stays whole, even if it does not fit. */
function breakLine(line: string): readonly string[] {
  if (fits(line)) return [line];
  const indent = ' '.repeat(line.length - line.trimStart().length + 2);
  const [prose = '', ...commands] = line.split(new RegExp(`(?= ${commandLine('')} )`));
  const words = prose.replaceAll(/(?<=\S) {3,}/g, '  ').match(WORD) ?? [];
  if (words.length === 0 || !commands.every((command) => fits(indent + command.trimStart())))
    return [line];
  const lines: string[] = [];
  for (const word of [...words, ...commands]) {
    if (lines.length === 0 || fits(lines.at(-1) + word)) lines.push((lines.pop() ?? '') + word);
    else lines.push(indent + word.trimStart());
  }
  return lines;
}
