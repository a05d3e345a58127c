/** Extracts the source of a branch's condition from the user's file, so that a coverage warning can quote it. */

import { tokenizer } from 'acorn';

const OPENING = new Set(['(', '[', '{', '${']);
const CLOSING = new Set([')', ']', '}']);

/**
 * The expression at the start of some TypeScript, on one line and without comments, so that formatting does not change it. A source map has
 * only the starts of tokens, so the expression ends with its last mapped token and the brackets that belong to it.
 * @param last the offset of the last mapped token
 * @param isCallee whether to stop before a parenthesis after that token
 */
export function expressionAt(source, last, isCallee) {
  let text = '';
  let end = 0;
  let depth = 0;
  let isInTemplate = false;
  for (const { type, start, end: next } of tokensOf(source)) {
    const { label } = type;
    const isAttached = !isCallee && start === end && OPENING.has(label);
    if (start > last && depth === 0 && !isInTemplate && !isAttached) break;
    if (label === '`') isInTemplate = !isInTemplate;
    depth += Number(OPENING.has(label)) - Number(CLOSING.has(label));
    // The map omits a parenthesis before the first token.
    if (depth < 0) [text, depth] = [`(${text}`, 0];
    text = appendToken(text, source.slice(start, next), start === end);
    end = next;
  }
  return text.replaceAll(/\s+/g, ' ');
}

/** Drops the blanks and trailing commas that a formatter adds when it breaks a line. */
function appendToken(text, token, isAdjacent) {
  const before = CLOSING.has(token) ? text.replace(/,$/, '') : text;
  const isJoined = isAdjacent || /[([]$/.test(before) || ['.', '?.', ')', ']'].includes(token);
  return before + (isJoined ? '' : ' ') + token;
}

/** The tokens up to the first that is not JavaScript. */
function* tokensOf(source) {
  try {
    yield* tokenizer(source, { ecmaVersion: 'latest' });
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
}
