/** Describes the steps of tasks for the traces of the snapshot executor: the request, its response, and what the code did next. */

import { asWritten } from '../../tasks/driver.ts';
import { formatValue } from '../../tasks/values/format-value.ts';
import type { Outcome, ProcessSnapshot, Request } from '../replay/event-log.ts';

/** Longer arguments, such as scripts, are abbreviated. */
const LONGEST = 70;

const shortened = (text: string): string =>
  text.length > LONGEST ? `${text.slice(0, LONGEST - 1)}…` : text;

/** Formats a request as the code writes it, without trailing undefined arguments: `store.insert('10:00', 'ann')`. */
export function requestText({ of, method, given }: Request): string {
  const { name, args } = asWritten(of, method, given);
  const last = args.findLastIndex((one) => one !== undefined);
  return `${name}(${args
    .slice(0, last + 1)
    .map((one) => shortened(formatValue(one)))
    .join(', ')})`;
}

/** @param isRead whether the request changed nothing, in which case even `undefined` is shown */
export function responseText(outcome: Outcome, isRead: boolean): string {
  if ('threw' in outcome) return ` ✗ ${formatValue(outcome.threw)}`;
  if (outcome.waiting) {
    const { since, until } = outcome.waiting;
    return until === undefined ? ' waits' : ` takes ${until - since} ms`;
  }
  return outcome.returned === undefined && !isRead ? '' : ` → ${formatValue(outcome.returned)}`;
}

/** Describes what the code did after an event, apart from its requests: `returns 'booked'`, `throws Error('taken')`, `size 0 → 1`. */
export function progressText(
  now: Pick<ProcessSnapshot, 'ended' | 'shown' | 'died' | 'current'>,
  before: Pick<ProcessSnapshot, 'ended' | 'shown'> | undefined,
): readonly string[] {
  const ended = [...now.ended].filter(([call]) => !before?.ended.has(call));
  const { shown = {}, died } = now;
  const old = before?.shown ?? shown;
  return [
    ...ended.map(([call, outcome]) => {
      const who = call === now.current ? '' : `${call} `;
      if ('threw' in outcome) return `${who}throws ${formatValue(outcome.threw)}`;
      return `${who}returns${outcome.returned === undefined ? '' : ` ${formatValue(outcome.returned)}`}`;
    }),
    ...Object.entries(shown).flatMap(([name, value]) => {
      const [from, to] = [formatValue(old[name]), formatValue(value)];
      return from === to ? [] : [`${name} ${from} → ${to}`];
    }),
    ...(died === undefined ? [] : [`fails with an uncaught ${formatValue(died)}`]),
  ];
}
