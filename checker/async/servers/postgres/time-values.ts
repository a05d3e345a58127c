/**
 * Finds the values that PostgreSQL takes for its real time, such as `'now'` and `'today 00:00'`. The same words are ordinary text where
 * their type is not a date or a time, and only the server knows the types in a statement.
 */

import type { PostgresClient } from './client.ts';
import { findServerError } from './messages.ts';
import { literal } from './sql.ts';
import { callAt, closingOf, type Token, tokensOf, wordsAt } from './tokens.ts';

/** A statement with the parameters that a client has bound to it. */
export interface BoundStatement {
  readonly source: string;
  readonly parameters: readonly (Buffer | null)[];
}

const RELATIVE = /(?<![a-z])(now|today|tomorrow|yesterday)(?![a-z])/i;
/** The other words of a time, which are mostly time zones. */
const BESIDE_RELATIVE =
  /(?<![a-z])([a-z]+(\/[\w-]+)+|[ap]m|on|allballs|utc|zulu|z|[a-z]{0,4}t)(?![a-z])/gi;
const TIME_TYPE = /^"?(date|time(stamp)?(tz)?|(date|ts|tstz)(multi)?range)"?$/;

const INVALID_TIME = '22007';

/** The server analyses the values in these statements only when it runs them. */
const ANALYSED_LATE = ['create', 'alter', 'prepare', 'execute', 'explain'];

const isRelativeTime = (text: string): boolean =>
  RELATIVE.test(text) &&
  /^[\d\s:.,+\-()[\]{}\\]*$/.test(text.replace(RELATIVE, '').replace(BESIDE_RELATIVE, ''));

/** Whether a value has the form of such a time, or is an array, a range, a record or JSON with one. */
function hasFormOfTime(value = ''): boolean {
  if (!RELATIVE.test(value) || value.includes('\0')) return false;
  return (/^\s*[[({]/.test(value) ? value.split(/[,"]/) : [value]).some(isRelativeTime);
}

const isTimeType = (token: Token | undefined): boolean => TIME_TYPE.test(token?.word ?? '');

/** Whether `::` and the type of a date or a time follow a token. */
export const isCastToTime = (tokens: readonly Token[], index: number): boolean =>
  wordsAt(tokens, index + 1, 2) === ': :' && isTimeType(tokens[index + 3]);

/** The last token of each expression that is cast to a date or a time, unless it is a constant or a parameter. */
export const operandsOfCasts = (tokens: readonly Token[]): readonly Token[] =>
  tokens.filter(({ word }, index) => {
    const next = tokens[index + 1];
    const call = callAt(tokens, (next?.parent ?? -1) - 1) ?? '';
    const isOperand =
      isCastToTime(tokens, index) ||
      (call === 'cast' && next?.word === 'as' && isTimeType(tokens[index + 2])) ||
      (next?.word === ')' && TIME_TYPE.test(call));
    return isOperand && word !== '?' && word !== 'null';
  });

/** In a definition that the server has printed, a constant time is a date, so only a cast of text can read the clock. */
export function isPrintedTime(tokens: readonly Token[], index: number): boolean {
  if (!hasFormOfTime(tokens[index]?.value)) return false;
  for (let open = tokens[index]?.parent ?? -1; open >= 0; open = tokens[open]?.parent ?? -1)
    if (isCastToTime(tokens, closingOf(tokens, open))) return true;
  return wordsAt(tokens, index + 1, 2) !== ': :';
}

/** In code whose types are unknown, such as the body of a function, only a cast to text shows that a value is no time. */
export function mayBeTime(tokens: readonly Token[], index: number): boolean {
  if (!hasFormOfTime(tokens[index]?.value)) return false;
  const isText = /^: : (text|varchar)( [^:]|$)/.test(wordsAt(tokens, index + 1, 4));
  return !isText || operandsOfCasts(tokens).length > 0;
}

/** Whether a token is the `'now'` of `('now'::text)::date`, which TypeORM writes for `CURRENT_DATE`. Holds can mark that form. */
export const isNowAsText = (tokens: readonly Token[], index: number): boolean =>
  tokens[index]?.value?.toLowerCase() === 'now' &&
  wordsAt(tokens, index + 1, 3) === ': : text' &&
  isCastToTime(tokens, index + (wordsAt(tokens, index + 4) === ')' ? 4 : 3));

const isParameter = ({ text }: Token): boolean => /^\$\d/.test(text);

/** The constants and parameters of a request that have the form of a time, and the tokens of the statement around them. */
export interface Suspects {
  readonly tokens: readonly Token[];
  readonly values: ReadonlyMap<Token, string>;
}

export function suspectsIn({ source, parameters }: BoundStatement): readonly Suspects[] {
  const texts = parameters.map((parameter) => parameter?.toString());
  if (!RELATIVE.test(source) && !texts.some((text) => hasFormOfTime(text))) return [];
  const ends = tokensOf(source).flatMap(({ word, end }) => (word === ';' ? end : []));
  return [0, ...ends].flatMap((start, at) => {
    const tokens = tokensOf(source.slice(start, ends[at]));
    const values = new Map<Token, string>();
    for (const [index, token] of tokens.entries()) {
      const value = isParameter(token) ? texts[Number(token.text.slice(1)) - 1] : token.value;
      if (value && hasFormOfTime(value) && !isNowAsText(tokens, index)) values.set(token, value);
    }
    return values.size > 0 ? { tokens, values } : [];
  });
}

/** Whether the server may take one of these values for a time. It is asked to parse variations of the statement, but runs none. */
export async function hasTimeValue(client: PostgresClient, { tokens, values }: Suspects) {
  /** @param garbled the values in which another word replaces `now` and the like */
  async function errorOf(garbled: readonly Token[], castToUuid?: Token) {
    const parts = tokens.map((token, at) => {
      let value = values.get(token);
      if (garbled.includes(token)) value = value?.replace(new RegExp(RELATIVE, 'gi'), 'holds');
      if (value !== undefined) return ` ${literal(value)}`;
      if (isParameter(token)) return ' NULL';
      const space = token.start === tokens[at - 1]?.end ? '' : ' ';
      return `${space}${token.text}${token === castToUuid ? '::uuid::text' : ''}`;
    });
    return findServerError((await client.describe(parts.join(''))).description)?.code;
  }
  if (ANALYSED_LATE.includes(wordsAt(tokens, 0)) || (await errorOf([]))) return true;
  // Text, which may come from the values, can be cast to a UUID too, but a time cannot.
  for (const operand of operandsOfCasts(tokens)) if (!(await errorOf([], operand))) return true;
  if (!(await errorOf([...values.keys()]))) return false;
  // The error of one value, such as the label of an enum, may have hidden that of another.
  for (const token of values.keys()) if ((await errorOf([token])) === INVALID_TIME) return true;
  return false;
}
