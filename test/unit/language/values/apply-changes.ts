/** Reads the printed changes of a value as a person would, and applies them to the old value. It knows only the manual's notation. */

import {
  decodeJson,
  formatJson,
  isJsonObject,
  type Json,
} from '../../../../checker/language/values/json.ts';

/** A value whose parts can be edited. A part that a change has supplied is only known by its `text`. */
export interface Editable {
  kind: 'text' | 'list' | 'set' | 'map' | 'record';
  text: string;
  isOrdered: boolean;
  /** By key, by field, or for a set by member. A Record has its class among its fields. */
  parts: [name: string, value: Editable][];
}

const textual = (text: string): Editable => ({ kind: 'text', text, isOrdered: false, parts: [] });

export function editable(json: Json): Editable {
  const [shape, text] = [decodeJson(json), formatJson(json)];
  if (shape.kind === 'scalar') return textual(text);
  const tags = isJsonObject(json) ? json : {};
  const isOrdered = shape.kind === 'list' || '#ordered-set' in tags || '#ordered-map' in tags;
  const entries: (readonly [string, Json])[] =
    shape.kind === 'record'
      ? Object.entries({
          ...('#record' in tags && { '(class)': tags['#record'] }),
          ...shape.fields,
        })
      : shape.kind === 'map'
        ? shape.entries.map(([key, value]) => [formatJson(key), value])
        : shape.items.map((item) => [shape.kind === 'set' ? formatJson(item) : '', item]);
  const parts = entries.map(([name, value]): [string, Editable] => [name, editable(value)]);
  return { kind: shape.kind, text, isOrdered, parts };
}

const withoutClasses = (text: string) => text.replaceAll(/\(class\) \w+(, )?/g, '');

/** Whether the edits have given the expected value. */
export function isSame(edited: Editable, expected: Editable): boolean {
  if (edited.kind === 'text') return withoutClasses(edited.text) === expected.text;
  const remaining = [...expected.parts];
  const isMatched = edited.parts.every(([name, value]) => {
    const index = remaining.findIndex((part) => part[0] === name && isSame(value, part[1]));
    return (edited.isOrdered ? index === 0 : index >= 0) && remaining.splice(index, 1);
  });
  return edited.kind === expected.kind && isMatched && remaining.length === 0;
}

/** Splits at a separator outside brackets. */
function split(text: string, separator = ', '): string[] {
  const pieces = [''];
  let depth = 0;
  for (const piece of text.split(separator)) {
    pieces.push(depth === 0 ? piece : `${pieces.pop()}${separator}${piece}`);
    depth += piece.replace(/[^[{]/g, '').length - piece.replace(/[^\]}]/g, '').length;
  }
  return pieces.filter((piece) => piece !== '');
}

/** Records are listed without the brackets of their collection. */
const membersIn = (text: string) =>
  split(/^\{(\}|\(class\) |\w+ )/.test(text) ? text : text.slice(1, -1));

/** Applies one line, from which the path to `value` has been removed. */
export function applyChange(value: Editable, change: string): void {
  const line = change.trimStart();
  const [old = '', now] = split(line, ' → ');
  if (line.startsWith('→ ')) Object.assign(value, textual(line.slice(2)));
  else if (now !== undefined && now !== old && withoutClasses(old) === value.text)
    Object.assign(value, textual(now));
  else if (value.kind === 'text') throw new Error(`cannot apply "${line}" to ${value.text}`);
  else APPLY[value.kind](value.parts, line);
}

type Parts = Editable['parts'];

function remove(parts: Parts, name: string): void {
  const index = parts.findIndex((part) => part[0] === withoutClasses(name) || part[0] === name);
  if (index < 0) throw new Error(`${name} is not there`);
  parts.splice(index, 1);
}

const partOf = (parts: Parts, name: string) => parts.find((part) => part[0] === name)?.[1];

const APPLY = {
  record(parts: Parts, line: string) {
    const [, name = '', rest = ''] = /^\.?(\(class\)|\w+)(.*)$/.exec(line) ?? [];
    const field = partOf(parts, name);
    const isItem = field?.kind === 'record' || field?.kind === 'text';
    if (field === undefined) parts.push([name, textual(rest.replace(/^ (\+|none →) /, ''))]);
    else if (
      withoutClasses(rest) === ` ${field.text} → absent` ||
      (isItem && rest.startsWith(' − '))
    )
      remove(parts, name);
    else applyChange(field, rest);
  },
  map(parts: Parts, line: string) {
    if (/^[+−] /.test(line)) {
      for (const entry of split(line.slice(3, -1))) {
        const [key = '', ...value] = entry.split(': ');
        if (line.startsWith('+')) parts.push([key, textual(value.join(': '))]);
        else remove(parts, key);
      }
      return;
    }
    const [key = ''] = line.split(':');
    applyChange(partOf(parts, key)!, line.slice(key.length + 1));
  },
  set(parts: Parts, line: string) {
    for (const member of membersIn(line.slice(2)))
      if (line.startsWith('+')) parts.push([withoutClasses(member), textual(member)]);
      else remove(parts, member);
  },
  list(parts: Parts, line: string) {
    const items = (text = ''): Parts => membersIn(text).map((item) => ['', textual(item)]);
    const [, index, rest = ''] = /^(?:\[|at index )(\d+)\]?(.*)$/.exec(line) ?? [];
    const [old, now] = split(rest.trimStart(), ' → ');
    if (index === undefined) parts.push(...items(line.slice(2)));
    else if (line.startsWith('[')) applyChange(parts[Number(index)]![1], rest);
    else if (rest.startsWith(' gains ')) parts.splice(Number(index), 0, ...items(rest.slice(7)));
    else if (rest.startsWith(' loses ')) parts.splice(Number(index), items(rest.slice(7)).length);
    else parts.splice(Number(index), items(old).length, ...items(now));
  },
};
