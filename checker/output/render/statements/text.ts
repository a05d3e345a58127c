import type { Trace } from '../../../search/trace/trace.ts';
import { lineWidth, maxLength } from '../../text/layout.ts';
import { foldStatements } from './folding.ts';

/** Formats the statements of a trace against a real database for the terminal. A star marks those that are relevant to the violation. */
export function statementLines(trace: Trace, isWhole: boolean): readonly string[] {
  const entries = foldStatements(trace, isWhole);
  const width = maxLength(entries.map(({ task }) => task)) + 2;
  const lines = entries.flatMap(({ number = '', task, text, changes, note }) => {
    const line = `${note ? '*' : ' '}${String(number).padStart(3)}  ${task.padEnd(width)}${text}`;
    const joined = changes.length === 0 ? line : `${line}: ${changes.join(', ')}`;
    const pieces = line.length <= lineWidth() ? [line] : line.split(/ (?=→ )/);
    const all = [
      ...(joined.length <= lineWidth() ? [joined] : [...pieces, ...changes]),
      ...(note ? [`^ ${note}`] : []),
    ];
    return all.map((piece, index) => (index === 0 ? piece : ' '.repeat(6 + width) + piece));
  });
  return entries.some(({ number }) => number === undefined) ? [...lines, '', FOLDING_HINT] : lines;
}

const FOLDING_HINT = '      To see every step, replay the trace or check with --details.';
