/** Describes how a value has changed, for traces and error messages. Values are canonical JSON. */

import { groupBy } from '../collections.ts';
import { areEqualJson, type Json, stringifyJson } from './canonical.ts';
import { formatJson } from './format.ts';
import { decodeJson, type JsonObject } from './json.ts';

/** The longest `before → after` of a list element, in characters; longer ones are compared recursively. */
const MAX_ELEMENT_LENGTH = 48;

/** The longest `before → after` of whole lists, in characters. */
const MAX_LIST_LENGTH = 24;

/**
 * The changes from one value to another, one short line each: `term 0 → 1`, `votes + {server-1}`,
 * `log [1] → [1, 2]`, `nextIndex server-2: 2 → 1`. Empty if the values are equal.
 */
export function describeChanges(before: Json, after: Json, path = ''): readonly string[] {
  if (stringifyJson(before) === stringifyJson(after)) return [];
  const old = decodeJson(before);
  const current = decodeJson(after);
  if (old.kind === 'record' && current.kind === 'record')
    return diffRecords(old.fields, current.fields, path);
  // An ordered collection may have changed only its order.
  const orWhole = (lines: readonly string[]) =>
    lines.length > 0 || formatJson(before) === formatJson(after)
      ? lines
      : [formatChange(path, before, after)];
  if (old.kind === 'map' && current.kind === 'map')
    return orWhole(diffMaps(old.entries, current.entries, path));
  if (old.kind === 'set' && current.kind === 'set')
    return orWhole(
      formatMembership(
        path,
        without(old.items, current.items),
        without(current.items, old.items),
        '{}',
      ),
    );
  if (old.kind === 'list' && current.kind === 'list')
    return diffLists(old.items, current.items, path);
  return [formatChange(path, before, after)];
}

function diffRecords(before: JsonObject, after: JsonObject, path: string): readonly string[] {
  const names = Object.keys({ ...before, ...after });
  return names.flatMap((name) => {
    const [old, current] = [before[name], after[name]];
    const childPath = fieldPath(path, name);
    const value = current ?? old ?? null;
    // `count + 7` would read like an increment, so only a record, such as a row, or an empty value is added or removed.
    const isItem =
      ['none', 'undefined'].includes(formatJson(value)) || decodeJson(value).kind === 'record';
    return isItem && (old === undefined) !== (current === undefined)
      ? formatItems(childPath, old === undefined ? '+' : '−', [formatJson(value)])
      : describeChanges(old ?? null, current ?? null, childPath);
  });
}

type Entries = readonly (readonly [Json, Json])[];

function diffMaps(before: Entries, after: Entries, path: string): readonly string[] {
  const old = new Map(before.map(([key, value]) => [stringifyJson(key), value]));
  const current = new Map(after.map(([key, value]) => [stringifyJson(key), value]));
  const removed = before
    .filter(([key]) => !current.has(stringifyJson(key)))
    .map(([key]) => formatJson(key));
  const added = after
    .filter(([key]) => !old.has(stringifyJson(key)))
    .map(([key, value]) => `${formatJson(key)}: ${formatJson(value)}`);
  const changed = before.flatMap(([key, value]) => {
    const next = current.get(stringifyJson(key));
    return next === undefined ? [] : describeChanges(value, next, keyPath(path, key));
  });
  return [
    ...formatItems(path, '−', removed, '{}'),
    ...formatItems(path, '+', added, '{}'),
    ...changed,
  ];
}

/** Short lists are printed in full. Of longer lists, only the part between the common prefix and suffix is printed. */
function diffLists(
  before: readonly Json[],
  after: readonly Json[],
  path: string,
): readonly string[] {
  const whole = formatChange('', before, after);
  if (whole.length <= MAX_LIST_LENGTH) return [joinWithSpaces(path, whole)];
  const minLength = Math.min(before.length, after.length);
  let start = 0;
  while (start < minLength && areEqualJson(before[start], after[start])) start++;
  let end = 0;
  while (end < minLength - start && areEqualJson(before.at(-1 - end), after.at(-1 - end))) end++;
  const removed = before.slice(start, before.length - end);
  const added = after.slice(start, after.length - end);
  const [old, current] = [removed[0], added[0]];
  if (removed.length === 1 && added.length === 1 && old !== undefined && current !== undefined)
    return diffElement(old, current, `${path}[${start}]`);
  return formatMembership(path, removed, added, '[]');
}

function diffElement(before: Json, after: Json, path: string): readonly string[] {
  const formatItems = formatChange(path, before, after);
  return formatItems.length <= MAX_ELEMENT_LENGTH
    ? [formatItems]
    : describeChanges(before, after, path);
}

const formatChange = (path: string, before: Json, after: Json): string =>
  joinWithSpaces(path, formatJson(before), '→', formatJson(after));

/** The removed and the added items. They get the brackets of their collection, unless they are records, which cannot be read as arithmetic. */
function formatMembership(
  path: string,
  removed: readonly Json[],
  added: readonly Json[],
  brackets: string,
): readonly string[] {
  const areRecords = [...removed, ...added].every((item) => decodeJson(item).kind === 'record');
  return [
    ...formatItems(path, '−', removed.map(formatJson), areRecords ? '' : brackets),
    ...formatItems(path, '+', added.map(formatJson), areRecords ? '' : brackets),
  ];
}

/** The removed or added items in one line; no line if there are none. */
function formatItems(path: string, sign: string, items: readonly string[], brackets = '') {
  const [open = '', close = ''] = brackets;
  return items.length === 0 ? [] : [joinWithSpaces(path, sign, open + items.join(', ') + close)];
}

/** Each of `others` removes one item, because a table without a key is a set that may have equal rows. */
function without(items: readonly Json[], others: readonly Json[]): readonly Json[] {
  const unmatched = groupBy(others, stringifyJson);
  return items.filter((item) => unmatched.get(stringifyJson(item))?.pop() === undefined);
}

const fieldPath = (path: string, name: string): string =>
  path === '' ? name : path.endsWith(':') ? `${path} ${name}` : `${path}.${name}`;

const keyPath = (path: string, key: Json): string => `${joinWithSpaces(path, formatJson(key))}:`;

const joinWithSpaces = (...pieces: readonly string[]): string =>
  pieces.filter((piece) => piece !== '').join(' ');

/** The names of the fields that do not have the same value in all of some objects. */
export const varyingFields = (all: readonly JsonObject[]): readonly string[] =>
  [...new Set(all.flatMap(Object.keys))].filter(
    (name) => new Set(all.map((fields) => stringifyJson(fields[name] ?? null))).size > 1,
  );
