/** Reads EDN, the data format of Clojure, in which Jepsen writes its histories. As in Lisp, a form is the syntax of one value. */

import type { SyntaxNode } from '@lezer/common';
import { parser } from '@nextjournal/lezer-clojure';
import { parseExactNumber } from '../../language/exact-json.ts';

/** The syntax node of an EDN value. `type.isError` is set where the source is not valid EDN. */
export type Form = SyntaxNode;

/**
 * Parses the top-level forms. Escaped backslashes are replaced by `\n`, which has the same length, because the grammar finds no end in
 * `"C:\\"`.
 */
export const parseForms = (text: string): readonly Form[] =>
  childForms(parser.parse(text.replaceAll('\\\\', '\\n')).topNode);

/** Matches nodes that are not values: brackets, markers, tags, comments, and forms discarded by `#_`. */
const NOT_A_VALUE = /^[^\w⚠]+$|Comment|Discard|Tag$|Prefix|Metadata/;

/** The forms in a vector, a list, a set or a map. */
export function childForms(form: Form): readonly Form[] {
  const parts: Form[] = [];
  for (let part = form.firstChild; part !== null; part = part.nextSibling)
    if (!NOT_A_VALUE.test(part.name)) parts.push(untagged(part));
  return form.name === 'Set' ? parts.flatMap(childForms) : parts;
}

const TAGGED = /^(TaggedLiteral|ConstructorCall|NamespacedMap|Meta)$/;

/** The form behind a tag such as `#jepsen.history.Op`. */
const untagged = (form: Form): Form =>
  TAGGED.test(form.name) ? (childForms(form).at(-1) ?? form) : form;

/**
 * Converts a form to data: keywords, symbols and characters become strings, maps become objects, and sets become sorted arrays.
 * @throws Error if it is not valid EDN
 */
export function formToValue(form: Form, text: string): unknown {
  const source = text.slice(form.from, form.to);
  switch (form.name) {
    case 'Nil':
      return null;
    case 'Boolean':
      return source === 'true';
    case 'Number':
      return parseNumber(source);
    case 'Character':
      return /^.u\w{4}$/.test(source)
        ? JSON.parse(`"${source}"`)
        : (CHARACTERS[source] ?? source.slice(1));
    case 'String':
      // Line breaks are allowed in EDN.
      return JSON.parse(
        source.replace(/\p{Cc}/gu, (character) => JSON.stringify(character).slice(1, -1)),
      );
    case 'Keyword':
      if (source === ':') throw new Error('a keyword cannot begin with a digit');
      return source.slice(1);
    case 'Vector':
    case 'List':
      return childForms(form).map((part) => formToValue(part, text));
    case 'Set':
      return childForms(form)
        .map((part) => formToValue(part, text))
        .sort(compareValues);
    case 'Map':
      return Object.fromEntries(
        [...mapEntries(form, text)].map(([name, value]) => [name, formToValue(value, text)]),
      );
  }
  if (form.type.isError)
    throw new Error(source === '' ? 'it is incomplete' : `${source} is not valid EDN`);
  return source;
}

/** The values of a map, by their keys as strings. */
export function mapEntries(map: Form, text: string): ReadonlyMap<string, Form> {
  const parts = childForms(map);
  const invalid = parts.find(({ type }) => type.isError);
  if (invalid !== undefined) formToValue(invalid, text);
  if (parts.length % 2 === 1) throw new Error('a map needs a value for each key');
  const fields = new Map<string, Form>();
  for (let index = 0; index < parts.length; index += 2) {
    const name = formToValue(parts[index]!, text);
    fields.set(typeof name === 'string' ? name : JSON.stringify(name), parts[index + 1]!);
  }
  return fields;
}

/** Whether the source ends before the form is closed. */
export const isUnclosed = ({ lastChild }: Form): boolean =>
  lastChild?.type.isError === true && lastChild.from === lastChild.to;

const CHARACTERS: Readonly<Record<string, string>> = {
  '\\newline': '\n',
  '\\return': '\r',
  '\\space': ' ',
  '\\tab': '\t',
};

/** Integers may end in N, and decimals in M. A fraction stays a string. */
function parseNumber(text: string): number | string {
  const number = parseExactNumber(text.replace(/^\+|[NM]$/g, ''));
  return Number.isNaN(number) ? text : number;
}

const compareValues = (a: unknown, b: unknown): number =>
  typeof a === 'number' && typeof b === 'number'
    ? a - b
    : JSON.stringify(a) < JSON.stringify(b)
      ? -1
      : 1;
