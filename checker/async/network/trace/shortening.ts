/** Shortens the messages of a trace, so that the fields in which each one differs from the others stay visible. */

import { addCount, sumOf } from '../../../language/collections.ts';
import { truncate } from '../../../language/values/abbreviate.ts';

const MAX_LENGTH = 56;

/** A longer field, such as an id, leaves room for others. */
const MAX_FIELD = 24;

/** A field ends after a separator outside quotes. */
const FIELD = /(?:"[^"]*"|: |[^,&;⏎ ])+[,&;⏎ ]*›?|[,&;⏎ ]+/g;

/** A quoted word loses its quotes, as in the fields of a state. */
const fieldsOf = (text: string): readonly string[] =>
  text.replaceAll(/"[^"]*"/g, (quoted) => quoted.replace(/^"([a-z]\w*)"$/i, '$1')).match(FIELD) ??
  [];

/** @param texts all messages of a trace. Their secrets must be redacted, because a part of one could not be recognised. */
export function shortenerFor(
  texts: readonly string[],
  nodes: readonly string[],
): (text: string) => string {
  const counts = new Map<string, number>();
  for (const text of new Set(texts))
    for (const field of new Set(fieldsOf(text))) addCount(counts, field);
  return (text) => (text.length <= MAX_LENGTH ? text : shorten(fieldsOf(text), counts, nodes));
}

/** Keeps the first field and the kind of the message, and then the fields that the fewest other messages have too. */
function shorten(
  fields: readonly string[],
  counts: ReadonlyMap<string, number>,
  nodes: readonly string[],
): string {
  if (fields.length === 1 || sumOf(fields, ({ length }) => length) <= MAX_LENGTH)
    return truncate(fields.join(''), MAX_LENGTH);
  const kind = fields.findIndex((field) => isKind(field, nodes));
  const ranked = fields
    .map((field, index) => ({
      index,
      count: index === 0 || index === kind ? 0 : (counts.get(field) ?? 0),
    }))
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

/** Whether its value is a word, other than the name of a node. */
function isKind(field: string, nodes: readonly string[]): boolean {
  const [, word] = /: ?([a-z]\w*)\W*$/i.exec(field) ?? [];
  return word !== undefined && !nodes.includes(word);
}
