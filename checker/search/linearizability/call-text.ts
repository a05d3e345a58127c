import { formatModelValue } from '../../language/values/format.ts';
import { OK } from './objects.ts';

/** A call as text: `write A`, `put x 3`, `read`. */
export function callText(call: unknown): string {
  if (typeof call !== 'object' || call === null) return formatModelValue(call);
  const { kind, ...rest }: { kind?: unknown } = call;
  return [String(kind), ...Object.values(rest).map(formatModelValue)].join(' ');
}

/** A call with its answer: `read: A`; only the call if the answer is 'ok'. */
export const answeredText = (call: unknown, answer: unknown): string =>
  answer === OK ? callText(call) : `${callText(call)}: ${formatModelValue(answer)}`;
