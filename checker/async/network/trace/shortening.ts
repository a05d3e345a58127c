/** Shortens the messages of a trace, so that the fields in which each one differs from the others stay visible. */

import { addCount, sumOf } from '../../../language/collections.ts';
import { truncate } from '../../../language/values/abbreviate.ts';

const MAX_LENGTH = 56;

/** A longer field, such as an id, leaves room for others. */
const MAX_FIELD = 24;

/** Each keeps its separator. The keys of JSON lose their quotes. */
const fieldsOf = (text: string): readonly string[] =>
  text.replaceAll(/(?<=[{,] ?)"(\w+)":/g, '$1:').split(/(?<=[,&;⏎])(?!›)|(?<=[^:,;] )/);

/** @param texts all messages of a trace. Their secrets must be redacted, because a part of one could not be recognised. */
export function shortenerFor(texts: readonly string[]): (text: string) => string {
  const counts = new Map<string, number>();
  for (const text of new Set(texts))
    for (const field of new Set(fieldsOf(text))) addCount(counts, field);
  return (text) => (text.length <= MAX_LENGTH ? text : shorten(fieldsOf(text), counts));
}

/** Keeps the first field, which usually names the kind of message, and then those that the fewest other messages have too. */
function shorten(fields: readonly string[], counts: ReadonlyMap<string, number>): string {
  if (fields.length === 1 || sumOf(fields, ({ length }) => length) <= MAX_LENGTH)
    return truncate(fields.join(''), MAX_LENGTH);
  const ranked = fields
    .map((field, index) => ({ index, count: index === 0 ? 0 : (counts.get(field) ?? 0) }))
    .toSorted((a, b) => a.count - b.count);
  const pieces = fields.map((field) => truncate(field, MAX_FIELD));
  const kept = new Set<number>();
  const text = () =>
    pieces
      .map((piece, index) => (kept.has(index) ? piece : '…'))
      .join('')
      .replaceAll(/…+/g, '…');
  for (const { index } of ranked) {
    kept.add(index);
    if (text().length > MAX_LENGTH) kept.delete(index);
  }
  return text();
}
