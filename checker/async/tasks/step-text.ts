/** Shortens values and SQL statements for the one-line descriptions of steps in a trace. */

import { truncate } from '../../language/values/abbreviate.ts';
import { MAX_DELAY, type PendingTimer } from '../runtime/virtual-timers.ts';
import { exactDuration } from './time.ts';

/** Puts a statement or a value on one line of limited length. */
export const truncateLine = (text: string, maxLength: number): string =>
  truncate(text.trim().replaceAll(/\s+/g, ' '), maxLength);

export const timerText = (
  { kind, wait, overflow }: Pick<PendingTimer, 'kind' | 'wait' | 'overflow'>,
  owner = '',
): string =>
  kind === 'immediate'
    ? `an immediate${owner} runs`
    : `a ${exactDuration(wait).replace('days', 'day')} timer${owner} fires${overflowText(overflow)}`;

/** Says why a timer has 1 ms, if its delay was too long. */
export const overflowText = (overflow: number | undefined): string =>
  overflow
    ? ` (its delay of ${overflow} ms overflowed, because Node.js allows only ${MAX_DELAY})`
    : '';

/** Prefixes the description of a step with the server request to which it belongs. */
export const inCall = (call: string, text: string): string =>
  call === '' ? text : `${call}: ${text}`;

/** Describes the late effect of a request whose task has crashed. */
export const orphanText = (request: string): string =>
  `${request}, sent before the crash, takes effect`;

/** Describes a call that is pending at the end of a trace. @param hasArrived whether the fake or the server has received it */
export const pendingText = (call: string, request: string, hasArrived: boolean): string =>
  inCall(
    call,
    `${request} ${hasArrived ? 'has not returned' : 'was called, but has not taken effect'}`,
  );

const MAX_STATEMENT_LENGTH = 130;

/** Shortens a statement. Its outermost `WHERE` clause says which rows it is about, so the text before that is truncated first. */
export function shortenStatement(text: string): string {
  let [depth, minDepth, where] = [0, Infinity, text.length];
  const tokens = text.length > MAX_STATEMENT_LENGTH ? text.matchAll(/'[^']*'|[()]| where /gi) : [];
  for (const { 0: token, index } of tokens) {
    depth += Number(token === '(') - Number(token === ')');
    if (token.startsWith(' ') && depth < minDepth) [minDepth, where] = [depth, index];
  }
  const clause = truncateLine(text.slice(where), MAX_STATEMENT_LENGTH);
  return `${truncateLine(text.slice(0, where), Math.max(50, MAX_STATEMENT_LENGTH - clause.length))} ${clause}`.trim();
}
