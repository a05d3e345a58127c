/** Splits SQL into tokens as PostgreSQL does, so that the contents of comments and strings are never mistaken for code. */

export interface Token {
  readonly text: string;
  /** The text in lower case, or `?` for a constant or a parameter. */
  readonly word: string;
  readonly start: number;
  readonly end: number;
  /** The contents of a string. */
  readonly value: string | undefined;
  /** The index of the innermost parenthesis or bracket that is open before it, or -1. */
  readonly parent: number;
}

const TOKEN = new RegExp(
  [
    /(?<space>\s+|--[^\n\r]*|\/\*)/,
    /(?<string>[eE]'(?:[^'\\]|\\[\s\S]|'')*'|'[^']*(?:''[^']*)*'|(?<tag>\$(?:[\p{L}_][\p{L}\w]*)?\$)[\s\S]*?\k<tag>)/u,
    /(?<number>\$?\d+(?:\.\d+)?)/,
    /"[^"]*"|[\p{L}_][\p{L}\w$]*|[\s\S]/u,
  ]
    .map(({ source }) => source)
    .join('|'),
  'uy',
);

const OPENING = ['(', '['];
const CLOSING = [')', ']'];

/** Block comments nest. */
function endOfComment(sql: string, start: number): number {
  let depth = 0;
  for (const { 0: mark, index } of sql.slice(start).matchAll(/\/\*|\*\//g)) {
    depth += mark === '/*' ? 1 : -1;
    if (depth === 0) return start + index + mark.length;
  }
  return sql.length;
}

function contentsOf(text: string, tag: string | undefined): string {
  if (tag) return text.slice(tag.length, -tag.length);
  if (text.startsWith("'")) return text.slice(1, -1).replaceAll("''", "'");
  return text.slice(2, -1).replace(/\\[nrt]|\\(.)|'(')/gs, (_, a, b) => a ?? b ?? '\n');
}

export function tokensOf(sql: string): readonly Token[] {
  const tokens: Token[] = [];
  let parent = -1;
  TOKEN.lastIndex = 0;
  for (let match = TOKEN.exec(sql); match; match = TOKEN.exec(sql)) {
    const { 0: text, index: start, groups: { space, string, tag, number } = {} } = match;
    if (text === '/*') TOKEN.lastIndex = endOfComment(sql, start);
    if (space) continue;
    const word = string || number ? '?' : text.toLowerCase();
    const value = string && contentsOf(string, tag);
    tokens.push({ text, word, start, end: TOKEN.lastIndex, value, parent });
    if (OPENING.includes(text)) parent = tokens.length - 1;
    if (CLOSING.includes(text)) parent = tokens[parent]?.parent ?? -1;
  }
  return tokens;
}

/** The `count` words from an index on, with a space between them. */
export const wordsAt = (tokens: readonly Token[], index: number, count = 1): string =>
  tokens
    .slice(Math.max(0, index), Math.max(0, index + count))
    .map(({ word }) => word)
    .join(' ');

/** The name of the function that is called at an index, without quotes. */
export const callAt = (tokens: readonly Token[], index: number): string | undefined =>
  tokens[index + 1]?.word === '(' ? tokens[index]?.word.replaceAll('"', '') : undefined;

/** The index of the parenthesis or bracket that closes the one at `open`. */
export const closingOf = (tokens: readonly Token[], open: number): number =>
  tokens.findIndex(({ word, parent }) => CLOSING.includes(word) && parent === open);
