/** Formats large values within a width, for diagrams and other places with little space. */

import type { Json } from './canonical.ts';
import { formatForm } from './format.ts';
import { type JsonObject, shapeOf } from './shape.ts';

/** The minimum width of a part, in characters. */
const LEAST = 24;

/** The width of the summary that stands for the other members of a collection. */
const SIGN = 22;

/**
 * Formats a value in one line of about `width` characters, and indicates every omission: `{log [4 entries, the last {term 1, command set}],
 * commit 0}`.
 */
export function formatAbbreviated(form: Json, room: number): string {
  const whole = formatForm(form);
  const most = Math.max(room, LEAST);
  if (whole.length <= most) return whole;
  const shape = shapeOf(form);
  switch (shape.is) {
    case 'atom':
      return `${whole.slice(0, most - 1).replace(/[\uD800-\uDBFF]$/, '')}…`;
    case 'list':
      return `[${lastOf(shape.items, 'entries, the last', (item) => formatAbbreviated(item, most - SIGN))}]`;
    case 'set':
      return `{${lastOf(shape.items, 'members, such as', (item) => formatAbbreviated(item, most - SIGN))}}`;
    case 'map':
      return `{${lastOf(
        shape.entries,
        'entries, such as',
        ([key, value]) =>
          `${formatAbbreviated(key, most / 3)}: ${formatAbbreviated(value, most / 2)}`,
      )}}`;
    case 'record':
      return `{${shortenedFields(shape.fields, most)}}`;
  }
}

/** Formats the number of members and the last of them, or just the member if there is only one. */
function lastOf<Member>(
  members: readonly Member[],
  words: string,
  textOfMember: (member: Member) => string,
): string {
  const last = members.at(-1);
  if (last === undefined) return '';
  return members.length === 1
    ? textOfMember(last)
    : `${members.length} ${words} ${textOfMember(last)}`;
}

/** Formats the fields of a record. The long ones share the width that the short ones leave. */
function shortenedFields(fields: JsonObject, room: number): string {
  const all = Object.entries(fields).map(([name, form]) => ({
    name,
    form,
    text: formatForm(form),
  }));
  const isLong = ({ text }: { readonly text: string }) => text.length > LEAST;
  const taken = all.reduce(
    (sum, one) => sum + one.name.length + 3 + (isLong(one) ? 0 : one.text.length),
    0,
  );
  const each = (room - taken) / all.filter(isLong).length;
  return all.map(({ name, form }) => `${name} ${formatAbbreviated(form, each)}`).join(', ');
}
