/** Describes how a value has changed, for traces and error messages. Values are canonical JSON. */

import { groupBy, ownValue } from '../collections.ts';
import { truncate } from './abbreviate.ts';
import { areEqualJson, type Json, stringifyJson } from './canonical.ts';
import { formatJson } from './format.ts';
import { decodeJson, isJsonObject, type JsonObject } from './json.ts';
import { classOf, withClassField, withDistinctClasses } from './record-classes.ts';

/** The longest `before → after` of a list element, in characters; longer ones are compared recursively. */
const MAX_ELEMENT_LENGTH = 48;

/** The limits of a list that is printed whole. */
const SHORT_LIST = { items: 4, characters: 72 };

/** A change below `maxDepth`, as in a linked list, is summarised by the start of the new value at `shownDepth`. */
const DEEP_CHANGE = { maxDepth: 10, shownDepth: 4, characters: 60 };
const TOO_DEEP = '';

/**
 * The changes from one value to another, one short line each: `term 0 → 1`, `votes + {server-1}`, `log [1] → [2, 1]`,
 * `nextIndex server-2: 2 → 1`. With the old value, they determine the contents of the new one, unless a change is very deep.
 * Empty if the values are equal.
 */
export function describeChanges(before: Json, after: Json, path = ''): readonly string[] {
  if (areEqualJson(before, after)) return [];
  const [old = before, current = after] = withDistinctClasses([before, after]);
  return diff(old, current, path, 0);
}

/** The lines that describe the change of one field. */
export interface FieldChange {
  /** Empty if the values are not both records. */
  readonly field: string;
  readonly lines: readonly string[];
}

/** The lines of `describeChanges`, by top-level field. */
export function changesByField(before: Json, after: Json): readonly FieldChange[] {
  if (areEqualJson(before, after)) return [];
  const [from = before, to = after] = withDistinctClasses([before, after]);
  const [old, current] = decodeBoth(from, to);
  return old.kind === 'record' && current.kind === 'record'
    ? diffRecords(old.fields, current.fields, '', 1)
    : [{ field: '', lines: diff(from, to, '', 0) }];
}

/** The class of a record counts as a field if it changes. */
function decodeBoth(before: Json, after: Json) {
  const decode = (json: Json) =>
    decodeJson(classOf(before) === classOf(after) ? json : withClassField(json));
  return [decode(before), decode(after)] as const;
}

function diff(before: Json, after: Json, path: string, depth: number): readonly string[] {
  if (areEqualJson(before, after)) return [];
  if (depth > DEEP_CHANGE.maxDepth) return [TOO_DEEP];
  const lines = diffParts(before, after, path, depth + 1);
  return depth === DEEP_CHANGE.shownDepth && lines.includes(TOO_DEEP)
    ? [`${path} → ${truncate(formatJson(after), DEEP_CHANGE.characters)}`]
    : lines;
}

/** @param depth that of the parts */
function diffParts(before: Json, after: Json, path: string, depth: number): readonly string[] {
  const [old, current] = decodeBoth(before, after);
  if (old.kind === 'record' && current.kind === 'record')
    return diffRecords(old.fields, current.fields, path, depth).flatMap(({ lines }) => lines);
  if (old.kind !== 'scalar' && typeOf(before) !== typeOf(after) && areEqualJson(old, current))
    return [joinWithSpaces(path, typeOf(before), '→', typeOf(after))];
  if (old.kind === current.kind && membersOf(after)?.length === 0 && path !== '')
    return [`${path} → ${formatJson(after)}`];
  if (isReordered(before, after)) return [formatChange(path, before, after)];
  if (old.kind === 'map' && current.kind === 'map')
    return diffMaps(old.entries, current.entries, path, depth);
  if (old.kind === 'set' && current.kind === 'set')
    return [
      ...formatMembers(path, '−', without(old.items, current.items), '{}'),
      ...formatMembers(path, '+', without(current.items, old.items), '{}'),
    ];
  if (old.kind === 'list' && current.kind === 'list' && !areEqualJson(old.items, current.items))
    return diffLists(old.items, current.items, path, depth);
  return [formatChange(path, before, after)];
}

const TYPES: Readonly<Record<string, string>> = {
  '#array': 'array',
  '#stack': 'Stack',
  '#set': 'Set',
  '#ordered-set': 'OrderedSet',
  '#map': 'Map',
  '#ordered-map': 'OrderedMap',
};

/** The type of a collection, or the class of a record. */
export function typeOf(json: Json): string {
  if (!isJsonObject(json)) return 'List';
  return String(classOf(json) ?? ownValue(TYPES, Object.keys(json)[0] ?? '') ?? 'object');
}

/** The items of a list or a set, or the keys of a map; undefined for other values. */
function membersOf(json: Json): readonly Json[] | undefined {
  const shape = decodeJson(json);
  if (shape.kind === 'map') return shape.entries.map(([key]) => key);
  return 'items' in shape ? shape.items : undefined;
}

/** Whether an ordered set or map has an order that removing and appending members would not give. */
function isReordered(before: Json, after: Json): boolean {
  if (!isJsonObject(after) || !('#ordered-set' in after || '#ordered-map' in after)) return false;
  const [old = [], current = []] = [before, after].map(membersOf);
  const kept = without(old, without(old, current));
  return !areEqualJson(kept, current.slice(0, kept.length));
}

const diffRecords = (
  before: JsonObject,
  after: JsonObject,
  path: string,
  depth: number,
): readonly FieldChange[] =>
  Object.keys({ ...before, ...after }).map((field) => ({
    field,
    lines: diffField(
      ownValue(before, field),
      ownValue(after, field),
      fieldPath(path, field),
      depth,
    ),
  }));

function diffField(
  old: Json | undefined,
  current: Json | undefined,
  path: string,
  depth: number,
): readonly string[] {
  if (old !== undefined && current !== undefined) return diff(old, current, path, depth);
  const value = current ?? old ?? null;
  // `count + 7` would read like an increment, so only a record, such as a row, or an empty value is added or removed.
  const isItem =
    ['none', 'undefined'].includes(formatJson(value)) || decodeJson(value).kind === 'record';
  if (isItem) return formatItems(path, old === undefined ? '+' : '−', [formatJson(value)]);
  return old === undefined
    ? diff(null, value, path, depth)
    : [`${path} ${formatJson(old)} → absent`];
}

type Entries = readonly (readonly [Json, Json])[];

function diffMaps(before: Entries, after: Entries, path: string, depth: number): readonly string[] {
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
    return next === undefined ? [] : diff(value, next, keyPath(path, key), depth);
  });
  return [
    ...formatItems(path, '−', removed, '{}'),
    ...formatItems(path, '+', added, '{}'),
    ...changed,
  ];
}

/** `+` means appending. Any other change prints a short list whole, and names the positions in a long one. */
function diffLists(
  before: readonly Json[],
  after: readonly Json[],
  path: string,
  depth: number,
): readonly string[] {
  if (areEqualJson(before, after.slice(0, before.length)))
    return formatMembers(path, '+', after.slice(before.length), '[]');
  if (isShort(before) && isShort(after)) return [formatChange(path, before, after)];
  if (before.length !== after.length) return describeSplice(before, after, path);
  return before.flatMap((old, index) => {
    const current = after[index] ?? null;
    return areEqualJson(old, current) ? [] : diffElement(old, current, `${path}[${index}]`, depth);
  });
}

const isShort = (list: readonly Json[]): boolean =>
  list.length <= SHORT_LIST.items && formatJson(list).length <= SHORT_LIST.characters;

/** The change between the common prefix and suffix of two lists. Its position comes first, so that truncation spares it. */
function describeSplice(
  before: readonly Json[],
  after: readonly Json[],
  path: string,
): readonly string[] {
  const minLength = Math.min(before.length, after.length);
  let start = 0;
  while (start < minLength && areEqualJson(before[start], after[start])) start++;
  let end = 0;
  while (end < minLength - start && areEqualJson(before.at(-1 - end), after.at(-1 - end))) end++;
  const removed = before.slice(start, before.length - end);
  const added = after.slice(start, after.length - end);
  const position = joinWithSpaces(path, `at index ${start}`);
  if (added.length === 0) return formatMembers(position, 'loses', removed, '[]');
  if (removed.length === 0) return formatMembers(position, 'gains', added, '[]');
  return [formatChange(position, removed, added)];
}

function diffElement(before: Json, after: Json, path: string, depth: number): readonly string[] {
  const formatItems = formatChange(path, before, after);
  return formatItems.length <= MAX_ELEMENT_LENGTH
    ? [formatItems]
    : diff(before, after, path, depth);
}

const formatChange = (path: string, before: Json, after: Json): string =>
  joinWithSpaces(path, formatJson(before), '→', formatJson(after));

/** Removed or added members. They get the brackets of their collection, unless they are records, which cannot be read as arithmetic. */
function formatMembers(path: string, sign: string, members: readonly Json[], brackets: string) {
  const areRecords = members.every((member) => decodeJson(member).kind === 'record');
  return formatItems(path, sign, members.map(formatJson), areRecords ? '' : brackets);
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
    (name) => new Set(all.map((fields) => stringifyJson(ownValue(fields, name) ?? null))).size > 1,
  );
