/** Describes the steps of tasks with snapshotted fakes for traces: the request, its response, and what the code did next. */

import { clip } from '../../../output/text/layout.ts';
import { originalCall } from '../../tasks/driver.ts';
import { formatValue } from '../../tasks/values/format-value.ts';
import type { CallOutcome, FakeRequest, ProcessSnapshot } from '../replay/event-log.ts';

/** Longer arguments, such as scripts, are abbreviated. */
const MAX_ARGUMENT_LENGTH = 70;

/** Formats a request as the code writes it, without trailing undefined arguments: `store.insert('10:00', 'ann')`. */
export function requestText(request: FakeRequest): string {
  const { name, args } = originalCall(request.fake, request.method, request.args);
  const last = args.findLastIndex((arg) => arg !== undefined);
  const texts = args.slice(0, last + 1).map((arg) => clip(formatValue(arg), MAX_ARGUMENT_LENGTH));
  return `${name}(${texts.join(', ')})`;
}

/** @param isRead whether the request changed nothing, in which case even `undefined` is shown */
export function responseText(outcome: CallOutcome, isRead: boolean): string {
  if ('threw' in outcome) return ` ✗ ${formatValue(outcome.threw)}`;
  if (outcome.waiting) {
    const { since, until } = outcome.waiting;
    return until === undefined ? ' waits' : ` takes ${until - since} ms`;
  }
  return outcome.returned === undefined && !isRead ? '' : ` → ${formatValue(outcome.returned)}`;
}

/** Describes what the code did after an event, apart from its requests: `returns 'booked'`, `throws Error('taken')`, `size 0 → 1`. */
export function progressText(now: ProcessSnapshot, before?: ProcessSnapshot): readonly string[] {
  const ended = [...now.ended].filter(([call]) => !before?.ended.has(call));
  const { serverFields = {}, uncaught } = now;
  const old = before?.serverFields ?? serverFields;
  return [
    ...ended.map(([call, outcome]) => {
      const prefix = call === now.current ? '' : `${call} `;
      if ('threw' in outcome) return `${prefix}throws ${formatValue(outcome.threw)}`;
      return `${prefix}returns${outcome.returned === undefined ? '' : ` ${formatValue(outcome.returned)}`}`;
    }),
    ...Object.entries(serverFields).flatMap(([name, value]) => {
      const [from, to] = [formatValue(old[name]), formatValue(value)];
      return from === to ? [] : [`${name} ${from} → ${to}`];
    }),
    ...(uncaught === undefined ? [] : [`fails with an uncaught ${formatValue(uncaught)}`]),
  ];
}
