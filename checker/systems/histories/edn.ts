/** Reads EDN, the data format of Clojure, in which Jepsen writes its histories. */

import type { SyntaxNode } from '@lezer/common';
import { parser } from '@nextjournal/lezer-clojure';
import { exactNumber } from '../log/exact-json.ts';

/** The syntax node of an EDN value. `type.isError` is set where the source is not valid EDN. */
export type Form = SyntaxNode;

/**
 * Parses the top-level forms. Escaped backslashes are replaced by `\n`, which has the same length, because the grammar finds no end in
 * `"C:\\"`.
 */
export const formsIn = (text: string): readonly Form[] =>
  partsOf(parser.parse(text.replaceAll('\\\\', '\\n')).topNode);

/** Matches nodes that are not values: brackets, markers, tags, comments, and forms discarded by `#_`. */
const NO_FORM = /^[^\w⚠]+$|Comment|Discard|Tag$|Prefix|Metadata/;

/** The forms in a vector, a list, a set or a map. */
export function partsOf(form: Form): readonly Form[] {
  const parts: Form[] = [];
  for (let part = form.firstChild; part !== null; part = part.nextSibling)
    if (!NO_FORM.test(part.name)) parts.push(untagged(part));
  return form.name === 'Set' ? parts.flatMap(partsOf) : parts;
}

const TAGGED = /^(TaggedLiteral|ConstructorCall|NamespacedMap|Meta)$/;

/** The form behind a tag such as `#jepsen.history.Op`. */
const untagged = (form: Form): Form =>
  TAGGED.test(form.name) ? (partsOf(form).at(-1) ?? form) : form;

/**
 * Converts a form to data: keywords, symbols and characters become strings, maps become objects, and sets become sorted arrays.
 * @throws Error if it is not valid EDN
 */
export function valueOf(form: Form, text: string): unknown {
  const own = text.slice(form.from, form.to);
  switch (form.name) {
    case 'Nil':
      return null;
    case 'Boolean':
      return own === 'true';
    case 'Number':
      return numberIn(own);
    case 'Character':
      return /^.u\w{4}$/.test(own) ? JSON.parse(`"${own}"`) : (CHARACTERS[own] ?? own.slice(1));
    case 'String':
      // Line breaks are allowed in EDN.
      return JSON.parse(own.replace(/\p{Cc}/gu, (one) => JSON.stringify(one).slice(1, -1)));
    case 'Keyword':
      if (own === ':') throw new Error('a keyword cannot begin with a digit');
      return own.slice(1);
    case 'Vector':
    case 'List':
      return partsOf(form).map((part) => valueOf(part, text));
    case 'Set':
      return partsOf(form)
        .map((part) => valueOf(part, text))
        .sort(inOrder);
    case 'Map':
      return Object.fromEntries(
        [...fieldsOf(form, text)].map(([name, value]) => [name, valueOf(value, text)]),
      );
  }
  if (form.type.isError)
    throw new Error(own === '' ? 'it is incomplete' : `${own} is not valid EDN`);
  return own;
}

/** The values of a map, by their keys as strings. */
export function fieldsOf(map: Form, text: string): ReadonlyMap<string, Form> {
  const parts = partsOf(map);
  const flaw = parts.find(({ type }) => type.isError);
  if (flaw !== undefined) valueOf(flaw, text);
  if (parts.length % 2 === 1) throw new Error('a map needs a value for each key');
  const fields = new Map<string, Form>();
  for (let at = 0; at < parts.length; at += 2) {
    const name = valueOf(parts[at]!, text);
    fields.set(typeof name === 'string' ? name : JSON.stringify(name), parts[at + 1]!);
  }
  return fields;
}

/** Whether the source ends before the form is closed. */
export const isOpen = ({ lastChild }: Form): boolean =>
  lastChild?.type.isError === true && lastChild.from === lastChild.to;

const CHARACTERS: Readonly<Record<string, string>> = {
  '\\newline': '\n',
  '\\return': '\r',
  '\\space': ' ',
  '\\tab': '\t',
};

/** Integers may end in N, and decimals in M. A fraction stays a string. */
function numberIn(text: string): number | string {
  const number = exactNumber(text.replace(/^\+|[NM]$/g, ''));
  return Number.isNaN(number) ? text : number;
}

const inOrder = (one: unknown, other: unknown): number =>
  typeof one === 'number' && typeof other === 'number'
    ? one - other
    : JSON.stringify(one) < JSON.stringify(other)
      ? -1
      : 1;
