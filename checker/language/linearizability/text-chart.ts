import type { ProcessId } from '../values/process-id.ts';
import { formatCall, formatResult } from './format-call.ts';
import { callStatus, type TimedCall } from './sequential-object.ts';

/**
 * Draws the calls of a counterexample as a space-time chart for the terminal, with one line per client and time from left to right:
 *
 *     client-1  |- write A -|      |- read: A -|
 *     client-2        |- read: " " -|
 *
 * A pending call ends in …, and one that a crash interrupted ends in ×.
 */
export function drawCallChart(
  calls: readonly TimedCall[],
  clients: readonly ProcessId[],
): string[] {
  const columns = layOutColumns(calls);
  const margin = Math.max(0, ...clients.map((client) => String(client).length)) + 2;
  const lines = clients.map((client) =>
    calls
      .filter((call) => call.client === client)
      .reduce((line, call) => {
        const [start = 0, end = 0] = [columns.get(call.from), columns.get(call.to)];
        // If one step completes a call and invokes the next, both share the bar between them.
        const before = line.slice(0, start).padEnd(start);
        return before + drawBar(call, end - start);
      }, ''),
  );
  const pageCount = Math.max(
    1,
    Math.ceil(Math.max(...lines.map(({ length }) => length)) / MAX_WIDTH),
  );
  return Array.from({ length: pageCount }, (_, page) =>
    clients.map((client, index) => {
      const segment = lines[index]?.slice(page * MAX_WIDTH, (page + 1) * MAX_WIDTH) ?? '';
      return `${String(client).padEnd(margin)}${segment}`.trimEnd();
    }),
  ).flatMap((page, index) => (index === 0 ? page : ['', ...page]));
}

/** Charts with more columns continue below. */
const MAX_WIDTH = 80;

const ENDS = { answered: '|', 'cut off': '×', pending: '…' } as const;

/** Draws `|- write A ---|` with its ends `width` columns apart. */
function drawBar(call: TimedCall, width: number): string {
  const text = formatTimedCall(call);
  return `|- ${text} ${'-'.repeat(Math.max(1, width - text.length - 4))}${ENDS[callStatus(call)]}`;
}

/** Formats a call, with its response if it has one. */
export const formatTimedCall = (call: TimedCall): string =>
  callStatus(call) === 'answered' ? formatResult(call.call, call.answer) : formatCall(call.call);

/** The column of each step that invokes or completes a call, and of the end, far enough apart for the labels. */
function layOutColumns(calls: readonly TimedCall[]): ReadonlyMap<number | undefined, number> {
  const times = new Set(calls.flatMap(({ from, to = Infinity }) => [from, to]));
  const columns = new Map<number | undefined, number>();
  let next = 0;
  for (const time of [...times].sort((a, b) => a - b)) {
    const minColumns = calls
      .filter(({ to = Infinity }) => to === time)
      .map((call) => columns.get(call.from)! + formatTimedCall(call).length + 5);
    const column = Math.max(next, ...minColumns);
    columns.set(time === Infinity ? undefined : time, column);
    next = column + 2;
  }
  return columns;
}
