/** Formats the calls of a shared object for linearizability reports and diagrams. */

import { formatModelValue } from '../values/format.ts';
import { OK } from './objects.ts';

/** Formats a call: `write A`, `put x 3`, `read`. */
export function formatCall(call: unknown): string {
  if (typeof call !== 'object' || call === null) return formatModelValue(call);
  const { kind, ...rest }: { kind?: unknown } = call;
  return [String(kind), ...Object.values(rest).map(formatModelValue)].join(' ');
}

/** Formats a call with its response: `read: A`. The response 'ok' is omitted. */
export const formatResult = (call: unknown, response: unknown): string =>
  response === OK ? formatCall(call) : `${formatCall(call)}: ${formatModelValue(response)}`;
