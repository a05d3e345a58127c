import type { ProcessId } from '../../language/values/process-id.ts';
import { answeredText, callText } from './call-text.ts';
import { endOf, type TimedCall } from './sequential-object.ts';

/**
 * Draws the calls of a counterexample as a space-time chart for the terminal, with one line per client and time from left to right:
 *
 *     client-1  |- write A -|      |- read: A -|
 *     client-2        |- read: " " -|
 *
 * A pending call ends in …, and one that a crash interrupted ends in ×.
 */
export function chartOf(calls: readonly TimedCall[], clients: readonly ProcessId[]): string[] {
  const columns = columnsOf(calls);
  const margin = Math.max(0, ...clients.map((client) => String(client).length)) + 2;
  const lines = clients.map((client) =>
    calls
      .filter((one) => one.client === client)
      .reduce((line, one) => {
        const [start = 0, end = 0] = [columns.get(one.from), columns.get(one.to)];
        // If one step completes a call and invokes the next, both share the bar between them.
        const before = line.slice(0, start).padEnd(start);
        return before + drawn(one, end - start);
      }, ''),
  );
  const bands = Math.max(1, Math.ceil(Math.max(...lines.map(({ length }) => length)) / WIDEST));
  return Array.from({ length: bands }, (_, band) =>
    clients.map((client, at) => {
      const part = lines[at]?.slice(band * WIDEST, (band + 1) * WIDEST) ?? '';
      return `${String(client).padEnd(margin)}${part}`.trimEnd();
    }),
  ).flatMap((band, at) => (at === 0 ? band : ['', ...band]));
}

/** Charts with more columns continue below. */
const WIDEST = 80;

const ENDS = { answered: '|', 'cut off': '×', pending: '…' } as const;

/** Draws `|- write A ---|` with its ends `width` columns apart. */
function drawn(one: TimedCall, width: number): string {
  const text = textOf(one);
  return `|- ${text} ${'-'.repeat(Math.max(1, width - text.length - 4))}${ENDS[endOf(one)]}`;
}

/** Formats a call, with its response if it has one. */
export const textOf = (one: TimedCall): string =>
  endOf(one) === 'answered' ? answeredText(one.call, one.answer) : callText(one.call);

/** The column of each step that invokes or completes a call, and of the end, far enough apart for the labels. */
function columnsOf(calls: readonly TimedCall[]): ReadonlyMap<number | undefined, number> {
  const times = new Set(calls.flatMap(({ from, to = Infinity }) => [from, to]));
  const columns = new Map<number | undefined, number>();
  let next = 0;
  for (const time of [...times].sort((one, other) => one - other)) {
    const room = calls
      .filter(({ to = Infinity }) => to === time)
      .map((one) => columns.get(one.from)! + textOf(one).length + 5);
    const column = Math.max(next, ...room);
    columns.set(time === Infinity ? undefined : time, column);
    next = column + 2;
  }
  return columns;
}
