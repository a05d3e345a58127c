import type { SyntaxNode } from '@lezer/common';
import { parser } from '@nextjournal/lezer-clojure';
import { exactNumber } from '../log/exact-json.ts';

/** A value in EDN, the format of Clojure, with its place in a text. `type.isError` where the text is no EDN. */
export type Form = SyntaxNode;

/** The forms in a text. Its escaped backslashes become line breaks of the same length: in the grammar, `"C:\\"` has no end. */
export const formsIn = (text: string): readonly Form[] =>
  partsOf(parser.parse(text.replaceAll('\\\\', '\\n')).topNode);

/** What is no value of its own: brackets, marks, tags, comments, and what `#_` leaves out. */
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
 * A form as data: keywords, symbols and characters are texts, maps are objects, and sets are sorted arrays.
 * @throws Error if it is no EDN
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

/** The values in a map by their keys, as texts. */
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

/** Whether a form has no end: the text ends first. */
export const isOpen = ({ lastChild }: Form): boolean =>
  lastChild?.type.isError === true && lastChild.from === lastChild.to;

const CHARACTERS: Readonly<Record<string, string>> = {
  '\\newline': '\n',
  '\\return': '\r',
  '\\space': ' ',
  '\\tab': '\t',
};

/** Integers may end in N, and decimals in M. A fraction stays a text. */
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
