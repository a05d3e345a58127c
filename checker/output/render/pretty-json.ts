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
  const line = oneLine(json);
  // A comma may follow.
  if (column + line.length + 1 <= WIDTH) return line;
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
  return line;
}

function oneLine(json: Json): string {
  if (isList(json)) return json.length === 0 ? '[]' : `[${json.map(oneLine).join(', ')}]`;
  if (!isJsonObject(json)) return literal(json);
  const members = Object.entries(json).map(([key, value]) => `${literal(key)}: ${oneLine(value)}`);
  return members.length === 0 ? '{}' : `{ ${members.join(', ')} }`;
}

/** Formats a primitive value. */
const literal = (json: Json): string => escapeInvisible(JSON.stringify(json));
