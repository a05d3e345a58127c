/** The lines of a trace for late starts, slow calls and pauses. */

import { joinNames } from '../../language/values/format.ts';
import { pluralise } from '../../output/text/numbers.ts';
import { HOUR, passingText } from './time.ts';
import type { Lull, PossibleWait } from './waits.ts';

export const dateText = (date: number): string =>
  `${new Date(date).toUTCString().slice(0, 22)} UTC`;

/** @param hasBegun whether an earlier step says that one of them begins, although it has done nothing yet */
export function lateText(
  wait: Pick<PossibleWait<never>, 'kind' | 'time'>,
  lull: Lull,
  hasBegun = false,
): string {
  const [names, verb] = [joinNames(lull.absent), lull.absent.length > 1 ? 'begin' : 'begins'];
  const event = hasBegun ? `the first step of ${names}` : `${names} ${verb}`;
  const suffix = wait.kind === 'date' ? `, on ${dateText(lull.origin + wait.time)}` : '';
  return `${passingText(wait.time - lull.now)} before ${event}${suffix}`;
}

/** The line of a late start that includes timers and the steps that follow them. */
export const passedText = (time: number, lull: Lull, timers: number): string =>
  `${lateText({ kind: 'pass', time }, lull)}, while timers fire ${timers} times`;

/** Ends the line of a wait that passes the rounds of quiet intervals. */
export const PAST_INTERVALS = ', past the rounds of a quiet interval';

export const pauseText = (length: number): string => (length === HOUR ? 'an hour' : `${length} ms`);

export function slowText<Call extends { readonly isAnswered: boolean }>(
  length: number,
  pending: readonly Call[],
  textOf: (call: Call) => string,
): string {
  const [first, ...others] = pending.map(
    (call) => (call.isAnswered ? 'the response to ' : '') + textOf(call),
  );
  const rest = others.length === 0 ? 'is' : `and ${pluralise(others.length, 'other call')} are`;
  return `${passingText(length)} while ${first} ${rest} pending`;
}
