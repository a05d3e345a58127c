/** Shows the cycle of an exchange that repeats itself only once. */

import type { Line, Message } from './journal.ts';

/** Fewer lines are not worth a note. */
const MIN_REPEATED_LINES = 50;

export const messageKey = ({ kind, from, to, text }: Message): string =>
  JSON.stringify([kind, from, to, text]);

/** Leaves out whole repetitions of the lines before them. @param isEventful whether a line is no repetition in any case */
export function withoutCycles(
  lines: readonly Line[],
  isEventful: (line: Line) => boolean,
): readonly Line[] {
  const keys = lines.map((line, index) =>
    line.received && !isEventful(line)
      ? String([...line.received, ...line.sent].map(messageKey))
      : index,
  );
  const shown: Line[] = [];
  const lastAt = new Map<unknown, number>();
  for (let index = 0; index < lines.length; ) {
    const period = index - (lastAt.get(keys[index]) ?? -Infinity);
    let end = index;
    while (end < lines.length && keys[end] === keys[end - period]) end++;
    const times = Math.floor((end - index) / period);
    if (times > 1 && times * period >= MIN_REPEATED_LINES) {
      shown.push({ ...shown.pop()!, cycle: { first: lines[index - period]!.index, times } });
      lastAt.clear();
      index += times * period;
    } else {
      lastAt.set(keys[index], index);
      shown.push(lines[index++]!);
    }
  }
  return shown;
}
