/** Reads EDN, the data format of Clojure, in which Jepsen writes its histories. */

import type { SyntaxNode } from '@lezer/common';
import { parser } from '@nextjournal/lezer-clojure';
import { parseExactNumber } from '../../language/exact-json.ts';

/**
 * Parses the top-level nodes. Escaped backslashes are replaced by `\n`, which has the same length, because the grammar finds no end in
 * `"C:\\"`.
 */
export const parseNodes = (text: string): readonly SyntaxNode[] =>
  childNodes(parser.parse(text.replaceAll('\\\\', '\\n')).topNode);

/** Matches nodes that are not values: brackets, markers, tags, comments, and nodes discarded by `#_`. */
const NOT_A_VALUE = /^[^\w⚠]+$|Comment|Discard|Tag$|Prefix|Metadata/;

/** The nodes in a vector, a list, a set or a map. */
export function childNodes(node: SyntaxNode): readonly SyntaxNode[] {
  const children: SyntaxNode[] = [];
  for (let child = node.firstChild; child !== null; child = child.nextSibling)
    if (!NOT_A_VALUE.test(child.name)) children.push(untagged(child));
  return node.name === 'Set' ? children.flatMap(childNodes) : children;
}

const TAGGED = /^(TaggedLiteral|ConstructorCall|NamespacedMap|Meta)$/;

/** The node behind a tag such as `#jepsen.history.Op`. */
const untagged = (node: SyntaxNode): SyntaxNode =>
  TAGGED.test(node.name) ? (childNodes(node).at(-1) ?? node) : node;

/**
 * Converts a node to data: keywords, symbols and characters become strings, maps become objects, and sets become sorted arrays.
 * @throws Error if it is not valid EDN
 */
export function nodeToValue(node: SyntaxNode, text: string): unknown {
  const source = text.slice(node.from, node.to);
  switch (node.name) {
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
      return childNodes(node).map((child) => nodeToValue(child, text));
    case 'Set':
      return childNodes(node)
        .map((child) => nodeToValue(child, text))
        .sort(compareValues);
    case 'Map':
      return Object.fromEntries(
        [...mapEntries(node, text)].map(([name, value]) => [name, nodeToValue(value, text)]),
      );
  }
  if (node.type.isError)
    throw new Error(source === '' ? 'it is incomplete' : `${source} is not valid EDN`);
  return source;
}

/** The values of a map, by their keys as strings. */
export function mapEntries(map: SyntaxNode, text: string): ReadonlyMap<string, SyntaxNode> {
  const children = childNodes(map);
  const invalid = children.find(({ type }) => type.isError);
  if (invalid !== undefined) nodeToValue(invalid, text);
  if (children.length % 2 === 1) throw new Error('a map needs a value for each key');
  const fields = new Map<string, SyntaxNode>();
  for (let index = 0; index < children.length; index += 2) {
    const name = nodeToValue(children[index]!, text);
    fields.set(typeof name === 'string' ? name : JSON.stringify(name), children[index + 1]!);
  }
  return fields;
}

/** Whether the source ends before the node is closed. */
export const isUnclosed = ({ lastChild }: SyntaxNode): boolean =>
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
