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
 * @throws UsageError if the two verdicts differ, or a time is unreadable
 */
export function checkInBothOrders<Call extends Interval, Result extends Verdict>(
  file: string,
  entries: readonly TimedEntry[],
  calls: readonly Call[],
  check: (calls: readonly Call[]) => Result,
): Result {
  const events = withParsedTimes(
    file,
    entries.filter(({ isClient }) => isClient),
  );
  const result = check(calls);
  const early = events.find(({ time }, index) => time < (events[index - 1]?.time ?? time));
  if (early === undefined || result.outcome === 'inconclusive') return result;
  // Equal times get the less favourable reading: they keep the order of their lines to confirm a pass, and overlap to confirm a violation.
  const isPass = result.outcome === 'holds';
  const sorted = events.toSorted((a, b) => Number(a.time > b.time) - Number(a.time < b.time));
  const times = new Map<number, number>();
  let rank = 0;
  for (const [index, { logicalTime, time }] of sorted.entries()) {
    if (isPass || time > (sorted[index - 1]?.time ?? time)) rank++;
    times.set(logicalTime, rank);
  }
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
function withParsedTimes(file: string, entries: readonly TimedEntry[]) {
  let last: Time = Number.NEGATIVE_INFINITY;
  return entries.map(({ line, logicalTime, time }) => {
    if (time != null) last = parseTime(time);
    if (Number.isNaN(last))
      throw new UsageError(
        `${file}:${line} has the time ${JSON.stringify(time)}, which Holds cannot compare with the order of the lines. Use a number or an ISO date, or remove the time field if the lines were logged in one place as the events happened.`,
      );
    return { line, logicalTime, time: last };
  });
}

/** A double would round nanoseconds since 1970. */
type Time = number | bigint;

/** A number in any unit; a date, a time of day or a pair from `process.hrtime` in nanoseconds; NaN for anything else. */
function parseTime(time: unknown): Time {
  if (Array.isArray(time) && time.length === 2 && time.every(Number.isInteger))
    return BigInt(time[0]) * 1_000_000_000n + BigInt(time[1]);
  if (typeof time === 'number') return time;
  if (typeof time !== 'string') return Number.NaN;
  if (/^\d+$/.test(time)) return BigInt(time);
  if (!Number.isNaN(Number(time))) return Number(time);
  // `Date.parse` needs a day, and accepts neither a decimal comma, nor nanoseconds, nor the name of a zone after its offset.
  const [fraction = '', digits = ''] = /(?<=:\d\d)[.,](\d+)/.exec(time) ?? [];
  const whole = time.replace(fraction, '').replace(/\[.*\]$/, '');
  const milliseconds = Date.parse(whole.replace(/^(?=\d\d:)/, '1970-01-01T'));
  if (Number.isNaN(milliseconds)) return Number.NaN;
  return BigInt(milliseconds) * 1_000_000n + BigInt(digits.padEnd(9, '0').slice(0, 9));
}

/** Replaces the logical times of a call. It never ends before it begins. */
function retime<Call extends Interval>(call: Call, times: ReadonlyMap<number, number>): Call {
  const from = times.get(call.from) ?? Number.NEGATIVE_INFINITY;
  if (call.to === undefined) return { ...call, from };
  return { ...call, from, to: Math.max(from, times.get(call.to) ?? from) };
}
