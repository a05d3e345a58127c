import type { Json } from '../../language/values/canonical.ts';
import { escapeInvisible } from '../../language/values/escape.ts';
import { isJsonObject, isList } from '../../language/values/json.ts';

const WIDTH = 100;

/**
 * Formats JSON for committed files, so that diffs are easy to read: a value that fits on one line stays on one line, and keys keep their
 * order.
 * @param indent the indentation of the line where the value starts
 * @param column the number of characters before it on that line
 */
export function prettyJson(json: Json, indent = '', column = 0): string {
  // Further indentation would make the file grow with the square of the depth.
  if (indent.length >= WIDTH) return oneLine(json);
  // A comma may follow.
  const room = WIDTH - column - 1;
  const line = roomAfter(json, room) < 0 ? undefined : oneLine(json);
  if (line !== undefined && line.length <= room) return line;
  const inner = `${indent}  `;
  if (isList(json)) {
    const items = json.map((item) => inner + prettyJson(item, inner, inner.length));
    return `[\n${items.join(',\n')}\n${indent}]`;
  }
  if (isJsonObject(json)) {
    const members = Object.entries(json).map(([key, value]) => {
      const name = `${inner}${literal(key)}: `;
      return name + prettyJson(value, inner, name.length);
    });
    return `{\n${members.join(',\n')}\n${indent}}`;
  }
  return line ?? literal(json);
}

/** An upper bound on the characters that are left after writing a value. It stops counting once that is negative. */
export function roomAfter(json: Json, room: number): number {
  if (typeof json !== 'object' || json === null) return room - String(json).length;
  let left = room;
  for (const part of isList(json) ? json : Object.entries(json).flat()) {
    if (left < 0) break;
    left = roomAfter(part, left - 1);
  }
  return left;
}

function oneLine(json: Json): string {
  if (isList(json)) return json.length === 0 ? '[]' : `[${json.map(oneLine).join(', ')}]`;
  if (!isJsonObject(json)) return literal(json);
  const members = Object.entries(json).map(([key, value]) => `${literal(key)}: ${oneLine(value)}`);
  return members.length === 0 ? '{}' : `{ ${members.join(', ')} }`;
}

/** Formats a primitive value. */
const literal = (json: Json): string => escapeInvisible(JSON.stringify(json));
