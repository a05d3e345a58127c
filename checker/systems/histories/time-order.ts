/**
 * Compares the order of the lines in a history file with their `time` fields. The two differ a little in Jepsen's histories, whose threads
 * read the clock before they log, and a lot if the logs of several clients were concatenated.
 */

import { UsageError } from '../../language/errors.ts';
import type { CheckedHistory } from './check-history.ts';
import type { TimedEntry } from './paired-entries.ts';
import type { RecordedCall } from './recorded-call.ts';

type Interval = Pick<RecordedCall, 'from' | 'to'>;
type Verdict = Pick<CheckedHistory, 'outcome' | 'text'>;

/**
 * Checks calls in the order of their lines and, if `time` contradicts that order, again in the order of `time`.
 * @param entries the entries whose logical times the calls have
 * @throws UsageError if the two verdicts differ
 */
export function checkInBothOrders<Call extends Interval, Result extends Verdict>(
  file: string,
  entries: readonly TimedEntry[],
  calls: readonly Call[],
  check: (calls: readonly Call[]) => Result,
): Result {
  const result = check(calls);
  const events = withParsedTimes(entries.filter(({ isClient }) => isClient));
  const unreadable = events.find(({ time }) => Number.isNaN(time));
  if (unreadable !== undefined) {
    const note = `Only the order of the lines was used, because the time in line ${unreadable.line} is neither a number nor a date.`;
    return { ...result, text: `${result.text}\n  ${note}` };
  }
  const early = events.find(({ time }, index) => time < (events[index - 1]?.time ?? time));
  if (early === undefined || result.outcome === 'inconclusive') return result;
  // Equal times get the less favourable reading: they keep the order of their lines to confirm a pass, and overlap to confirm a violation.
  const isPass = result.outcome === 'holds';
  const sorted = events.toSorted((a, b) => a.time - b.time);
  const times = new Map(
    sorted.map(({ logicalTime, time }, rank) => [logicalTime, isPass ? rank : time]),
  );
  const { outcome } = check(calls.map((call) => retime(call, times)));
  if (outcome !== result.outcome)
    throw new UsageError(
      `${file}:${early.line} has an earlier time than the entry before it, and the verdict depends on the order: ${result.outcome} by line, but ${outcome} by time.\n` +
        'If all times come from one clock, sort the entries by time. If the lines were logged in one place as the events happened, remove the time field.',
    );
  const note = `The time goes backwards in line ${early.line}, but the verdict is the same in the order of the times.`;
  return { ...result, text: `${result.text}\n  ${note}` };
}

/** An entry without a time gets that of the entry before it. */
function withParsedTimes(entries: readonly TimedEntry[]) {
  let last = Number.NEGATIVE_INFINITY;
  return entries.map(({ line, logicalTime, time }) => {
    if (time != null) last = parseTime(time);
    return { line, logicalTime, time: last };
  });
}

/** A number in any unit, or else a date or a time of day in milliseconds; NaN for anything else. */
function parseTime(time: unknown): number {
  if (!Number.isNaN(Number(time))) return Number(time);
  const text = String(time).replace(/^(?=\d\d:)/, '1970-01-01T');
  // `Date.parse` drops the fraction of a millisecond.
  return Date.parse(text) + Number(`0.${/\.\d{3}(\d+)/.exec(text)?.[1] ?? 0}`);
}

/** Replaces the logical times of a call. It never ends before it begins. */
function retime<Call extends Interval>(call: Call, times: ReadonlyMap<number, number>): Call {
  const from = times.get(call.from) ?? Number.NEGATIVE_INFINITY;
  if (call.to === undefined) return { ...call, from };
  return { ...call, from, to: Math.max(from, times.get(call.to) ?? from) };
}
