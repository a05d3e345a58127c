/** Formats large values, given as canonical JSON, within a width, for diagrams. */

import { sumOf } from '../collections.ts';
import type { Json } from './canonical.ts';
import { formatJson } from './format.ts';
import { decodeJson, type JsonObject } from './json.ts';
import { redactProse } from './secrets.ts';

/** The minimum width of a nested value, in characters. */
const MIN_WIDTH = 24;

/** The width of the summary that stands for the other members of a collection. */
const SUMMARY_WIDTH = 22;

/**
 * Formats a value in one line of about `width` characters, and indicates every omission: `{log [4 entries, the last {term 1, command set}],
 * commit 0}`.
 */
export function formatAbbreviated(json: Json, width: number): string {
  const whole = formatJson(json);
  const maxWidth = Math.max(width, MIN_WIDTH);
  if (whole.length <= maxWidth) return whole;
  const node = decodeJson(json);
  const formatItem = (item: Json) => formatAbbreviated(item, maxWidth - SUMMARY_WIDTH);
  const formatEntry = ([key, value]: readonly [Json, Json]) =>
    `${formatAbbreviated(key, maxWidth / 3)}: ${formatAbbreviated(value, maxWidth / 2)}`;
  switch (node.kind) {
    case 'scalar':
      return truncate(whole, maxWidth);
    case 'list':
      return `[${summarise(node.items, 'entries, the last', formatItem)}]`;
    case 'set':
      return `{${summarise(node.items, 'members, such as', formatItem)}}`;
    case 'map':
      return `{${summarise(node.entries, 'entries, such as', formatEntry)}}`;
    case 'record':
      return `{${abbreviateFields(node.fields, maxWidth)}}`;
  }
}

/** Formats the number of members and the last of them, or just the member if there is only one. */
function summarise<Member>(
  members: readonly Member[],
  phrase: string,
  formatMember: (member: Member) => string,
): string {
  const last = members.at(-1);
  if (last === undefined) return '';
  return members.length === 1
    ? formatMember(last)
    : `${members.length} ${phrase} ${formatMember(last)}`;
}

/** Formats the fields of a record. The long ones share the width that the short ones leave. */
function abbreviateFields(fields: JsonObject, width: number): string {
  const all = Object.entries(fields).map(([name, json]) => ({
    name,
    json,
    text: formatJson(json),
  }));
  const isLong = ({ text }: { readonly text: string }) => text.length > MIN_WIDTH;
  const usedWidth = sumOf(
    all,
    (field) => field.name.length + 3 + (isLong(field) ? 0 : field.text.length),
  );
  const fieldWidth = (width - usedWidth) / all.filter(isLong).length;
  return all.map(({ name, json }) => `${name} ${formatAbbreviated(json, fieldWidth)}`).join(', ');
}

/** Shortens a string to at most this length, with an ellipsis, and without splitting a surrogate pair. */
export function truncate(whole: string, maxLength: number): string {
  // The beginning of a secret could not be recognised afterwards.
  const text = whole.length <= maxLength ? whole : redactProse(whole);
  if (text.length <= maxLength) return text;
  return `${text.slice(0, maxLength - 1).replace(/\p{Cs}$/u, '')}…`;
}
