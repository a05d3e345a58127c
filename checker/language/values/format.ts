/** Formats the values of a model for reports and diagrams. */

import { canonicalJson, type Json } from './canonical.ts';
import { decodeJson, isHiddenField, type JsonObject } from './json.ts';

/** A longer string, such as the contents of a file, is abbreviated. */
const MAX_STRING_LENGTH = 1000;

const abbreviate = (text: string): string =>
  `${text.slice(0, 60).replace(/\p{Cs}$/u, '')}… (${text.length} characters)`;

/** Formats canonical JSON in one line: `{term 1, leader server-2, log [a, b]}`. */
export function formatJson(json: Json): string {
  const node = decodeJson(json);
  switch (node.kind) {
    case 'scalar':
      return node.text.length > MAX_STRING_LENGTH ? abbreviate(node.text) : node.text;
    case 'list':
      return `[${node.items.map(formatJson).join(', ')}]`;
    case 'set':
      return `{${node.items.map(formatJson).join(', ')}}`;
    case 'map':
      return `{${node.entries.map(([key, value]) => `${formatJson(key)}: ${formatJson(value)}`).join(', ')}}`;
    case 'record':
      return `{${formatRecordFields(node.fields)}}`;
  }
}

/** Formats a value of a model by its canonical JSON. */
export const formatModelValue = (value: unknown): string => formatJson(canonicalJson(value));

/** The fields of a record, without the braces and the search's internal (hidden) fields: `term 1, leader server-2`. */
export const formatRecordFields = (fields: JsonObject): string =>
  Object.entries(fields)
    .filter(([name]) => !isHiddenField(name))
    .map(([name, value]) => `${name} ${formatJson(value)}`)
    .join(', ');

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
