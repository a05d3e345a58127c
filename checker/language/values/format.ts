/** Formats the values of a model for reports and diagrams. */

import { canonicalJson } from './canonical.ts';
import { formatJson, formatRecordFields } from './json.ts';

export { formatJson, formatRecordFields };

/** Formats a value of a model by its canonical JSON. */
export const formatModelValue = (value: unknown): string => formatJson(canonicalJson(value));

/** Joins names as `a, b and c` or `a, b or c`. A long list ends with the number of omitted names. */
export function joinNames(
  names: readonly string[],
  type: 'conjunction' | 'disjunction' = 'conjunction',
  max = 3,
): string {
  const omitted = names.length - max;
  const listed = omitted > 1 ? [...names.slice(0, max), `${omitted} more`] : names;
  // Intl.ListFormat takes 20 ms to load.
  const conjunction = type === 'conjunction' ? 'and' : 'or';
  return listed.length < 2
    ? listed.join('')
    : `${listed.slice(0, -1).join(', ')} ${conjunction} ${listed.at(-1)}`;
}
