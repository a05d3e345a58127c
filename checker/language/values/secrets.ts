/**
 * Redacts passwords and the values of environment variables from output, because users commit traces and CI logs are often public. The
 * states of a search always keep the real values.
 */

import { getOrCreate, range } from '../collections.ts';
import { ignoringErrors } from '../errors.ts';
import { isObjectLiteral } from './malformed-values.ts';
import { base64SpellingsOf, wholeBase64 } from './secret-base64.ts';
import {
  hasPieces,
  type SecretSpan,
  type SecretStrings,
  spansOf,
  withoutPieces,
} from './secret-pieces.ts';
import { sortedBy } from './sort-by-key.ts';

/** A shorter value, such as `production` or a port, is likely to occur in reports for other reasons. */
export const MIN_SECRET_LENGTH = 12;

/** An abbreviation may cut a value off. A shorter beginning than this reveals little, and could be that of anything. */
const MIN_PREFIX_LENGTH = 6;

/** The password in a URL, also if an abbreviation has truncated it. A port is no password, and a string in JSON ends the URL. */
const IN_URL = /(?<=:\/\/[^\s:/]*:)(?!\d+[/…])(?:(?:(?!"[,:\]}])\S)*(?=@)|[^\s/]*…)/g;
const IN_SETTING = /(?<=password=)(?![$?])(?:'[^']*'|(?:(?!\\+")[^\s&'"])+)/gi;

/** The passwords in the value of a variable, which may list several URLs: before a host, or in a query. */
const IN_VARIABLE = /(?<=:\/\/[^\s:/]*:)[^/?#]+(?=@)|(?<=[?&]password=)[^\s&#]+/gi;

/** Such a password may be ordinary text, and even a word that the code of Holds looks for in a trace. */
const EVERYDAY_PASSWORD = /^(.{0,5}|[a-z]{0,7})$/;

/** The password of a URL within one string literal, so that the code around it keeps its meaning. */
const IN_SOURCE = /(?<=:\/\/[\w.%~-]*:)(?:(?!\$\{)[^\s'"`\\/])+(?=@)/g;

/** An error of `JSON.parse` quotes one character of its input, and up to ten on either side. */
const JSON_ERROR =
  /Unexpected token '.{1,2}', (?:\.{3})?\\*"(.*?)\\*"(?:\.{3})? is not valid JSON/gs;

/** The latest value of each environment variable that the program has read. */
const variables = new Map<string, string | undefined>();

/** The password in each variable whose value is a URL, by the name that stands for it: `CACHE_URL.password`. */
const urlPasswords = new Map<string, string>();

/** All values that each name stands for. The nodes of a network may give one variable different ones. */
const hiddenValues = new Map<string, Set<string>>();

/** The name of the variable for each spelling of a value that must be hidden, with the longest first. */
let spellings = new Map<string, string>();

/** The name of the variable for each spelling in Base64. */
const encodedSpellings = new Map<string, string>();

/** Names by which Holds finds things again, such as those of specs. They are in file names too, so no part of them can be hidden. */
const publicNames = new Set<string>();

/** Patterns for the passwords of the servers that this process has used, wherever they occur as whole words. */
const passwords = new Map<string, RegExp>();

const escapeString = (text: string): string => JSON.stringify(text).slice(1, -1);
const escapePattern = (text: string): string => text.replace(/[^\w\s]/g, '\\$&');
const isLong = (value = ''): boolean => value.length >= MIN_SECRET_LENGTH;
const isRecognisable = (text: string): boolean => text.length >= MIN_PREFIX_LENGTH;
const valueNamed = (name: string): string | undefined =>
  variables.get(name) ?? urlPasswords.get(name);
const longestFirst = (a: string, b: string): number => b.length - a.length;

const bytesOf = (text: string): readonly number[] => [...new TextEncoder().encode(text)];

const hexOf = (text: string): string =>
  bytesOf(text)
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join('');

/** The UTF-8 of a string with one character for each byte, as in a header or a search of the wire. */
const latin1Of = (text: string): string =>
  bytesOf(text)
    .map((byte) => String.fromCharCode(byte))
    .join('');

const urlEncodingsOf = (text: string): readonly string[] => [
  ...(ignoringErrors(() => [encodeURIComponent(text), encodeURI(text)]) ?? []),
  String(new URLSearchParams({ '': text })).slice(1),
  new URL(`http://host/?${text}`).search.slice(1),
];

/** A value may be put into a URL, or into JSON, which may be within JSON. Holds then shows it on one line. */
const spellingsOf = (value: string, isHidden: (text: string) => boolean): readonly string[] =>
  [...new Set([value, value.trim()])]
    .filter(isHidden)
    .flatMap((text) => [
      text,
      escapeString(text),
      escapeString(escapeString(text)),
      ...urlEncodingsOf(text),
    ])
    .flatMap((text) => [text, latin1Of(text), text.replaceAll(/\p{C}/gu, '·')])
    .flatMap((text) => [text, text.replaceAll(/\s+/g, ' ')])
    .filter(isHidden);

const inBase64 = (texts: readonly string[]): readonly string[] =>
  texts.flatMap((text) => base64SpellingsOf(latin1Of(text)));

const runsOf = (text: string): readonly string[] =>
  range(0, text.length - MIN_PREFIX_LENGTH + 1).map((at) => text.slice(at, at + MIN_PREFIX_LENGTH));

/** The shortest pieces by which a variable's values are recognised inside another string. */
export const piecesOf = (name: string): readonly string[] =>
  [...(hiddenValues.get(name) ?? [])].flatMap(piecesOfValue);

function piecesOfValue(value: string): readonly string[] {
  const texts = spellingsOf(value, isRecognisable);
  return [
    ...[...new Set([...texts, ...inBase64(texts)])].flatMap(runsOf),
    ...runsOf(value).map(hexOf),
  ];
}

export const isNoted = (name: string, value: string | undefined): boolean =>
  variables.has(name) && variables.get(name) === value;

/** From now on, shows this value as `$NAME` if it is long enough to be a secret, and the password of a URL as `$NAME.password`. */
export function noteVariable(name: string, value: string | undefined): void {
  if (isNoted(name, value)) return;
  variables.set(name, value);
  if (value === undefined || !isLong(value)) return;
  hide(name, value, isLong);
  for (const [password] of value.includes('://') ? value.matchAll(IN_VARIABLE) : [])
    hideUrlPassword(`${name}.password`, password, value.replace(IN_VARIABLE, ''));
}

/** A client may send a password as it is written, as `URL` escapes it, or decoded. */
function hideUrlPassword(name: string, written: string, restOfUrl: string): void {
  const { password: escaped } = Object.assign(new URL('http://host'), { password: written });
  const decoded = ignoringErrors(() => decodeURIComponent(written)) ?? written;
  urlPasswords.set(name, decoded);
  for (const password of new Set([written, escaped, decoded]))
    if (EVERYDAY_PASSWORD.test(password)) notePassword(password, restOfUrl);
    else if (isLong(password) || !isPublic(password, restOfUrl))
      hide(name, password, isRecognisable);
}

function hide(name: string, value: string, isHidden: (text: string) => boolean): void {
  const values = getOrCreate(hiddenValues, name, () => new Set());
  if (values.has(value) || [...publicNames].some((text) => text.includes(value))) return;
  values.add(value);
  const texts = [...new Set(spellingsOf(value, isHidden))];
  // A trace shows a Buffer in hexadecimal.
  for (const text of [...new Set(inBase64(texts))].flatMap((encoded) => [encoded, hexOf(encoded)]))
    if (!encodedSpellings.has(text)) encodedSpellings.set(text, name);
  const all = [...[...texts, hexOf(value)].map((text) => [text, name] as const), ...spellings];
  spellings = new Map(all.sort(([a], [b]) => longestFirst(a, b)));
}

export function notePublicNames(names: readonly string[]): void {
  for (const name of names.filter((text) => isRecognisable(text) && !publicNames.has(text))) {
    publicNames.add(name);
    for (const text of spellings.keys()) if (name.includes(text)) spellings.delete(text);
  }
}

const isPublic = (password: string, publicText: string): boolean =>
  `password ${publicText}`.toLowerCase().includes(password);

/** From now on, hides this password outside URLs too, unless it is an everyday word of reports, such as `test` or `postgres`. */
export function notePassword(password: string | undefined, publicText: string): void {
  if (password === undefined || password.length < 4 || isPublic(password, publicText)) return;
  passwords.set(password, new RegExp(`(?<!\\w)${escapePattern(password)}(?!\\w)`, 'g'));
}

const encodedSpans = (text: string): readonly SecretSpan[] =>
  spansOf(text, encodedSpellings, wholeBase64);

function withoutVariables(text: string): string {
  if (!isRecognisable(text)) return text;
  let rest = text;
  for (const [value, name] of spellings) rest = rest.replaceAll(value, () => `$${name}`);
  // Base64 comes second, because a token may encode another variable in one of its parts.
  for (const { start, end, name } of encodedSpans(rest).toReversed())
    rest = `${rest.slice(0, start)}$${name}${rest.slice(end)}`;
  rest = rest.replace(JSON_ERROR, (message, quoted: string) =>
    hasPieces() || beginningAtEnd(quoted) ? 'Unexpected token: … is not valid JSON' : message,
  );
  return rest.includes('…') ? rest.replaceAll(/[^…]+…?/g, withoutCutValue) : rest;
}

/** Replaces the beginning of a value with which an abbreviated text ends. */
function withoutCutValue(text: string): string {
  const cut = text.endsWith('…') ? beginningAtEnd(text.slice(0, -1)) : undefined;
  return cut ? `${text.slice(0, cut.start)}$${cut.name}…` : text;
}

/** The beginning of a value with which a string ends. */
function beginningAtEnd(text: string): SecretSpan | undefined {
  const encoded = beginningOf(encodedSpellings, text);
  return beginningOf(spellings, text) ?? (encoded && wholeBase64(text, encoded));
}

function beginningOf(strings: SecretStrings, text: string): SecretSpan | undefined {
  for (const [value, name] of strings) {
    const prefix = value.slice(0, MIN_PREFIX_LENGTH);
    const first = text.indexOf(prefix, text.length - value.length);
    for (let start = first; start >= 0; start = text.indexOf(prefix, start + 1))
      if (value.startsWith(text.slice(start))) return { start, end: text.length, name };
  }
  return undefined;
}

/** The values of variables in a stream, in order: whole ones, the beginning of one at its end, and the given pieces. */
export function findSecrets(
  stream: string,
  pieces: SecretStrings = new Map(),
): readonly (SecretSpan & { readonly isPart: boolean })[] {
  const last = beginningAtEnd(stream);
  const beginning = last ? [[stream.slice(last.start), last.name] as const] : [];
  const encoded = new Map(
    encodedSpans(stream).map(({ start, end, name }) => [stream.slice(start, end), name]),
  );
  const all = new Map([...spellings, ...encoded, ...pieces, ...beginning]);
  return spansOf(stream, all).map((span) => {
    const text = stream.slice(span.start, span.end);
    return { ...span, isPart: !spellings.has(text) && !encoded.has(text) };
  });
}

const isPlaceholder = (text: string): boolean => text[0] === '$' && variables.has(text.slice(1));

const withoutPasswords = (text: string): string =>
  text.replace(IN_URL, (found) => (isPlaceholder(found) ? found : '…')).replace(IN_SETTING, '…');

/** Hides the values of environment variables, and the passwords in URLs and connection strings. */
export const redactText = (text: string): string => withoutPasswords(withoutVariables(text));

const redactKey = (text: string): string => withoutPieces(redactText(text));

/** Also hides the pieces of secrets and the passwords of servers. Those may be ordinary words, so it suits only text that no code reads. */
export const redactProse = (text: string): string =>
  [...passwords.values()].reduce((rest, pattern) => rest.replace(pattern, '…'), redactKey(text));

/** Hides the passwords of the URLs that are written out in source code. */
export const redactSource = (code: string): string => code.replace(IN_SOURCE, '…');

interface Rewriting {
  readonly value: (text: string) => string;
  readonly key: (text: string) => string;
  /** The fields that are left as they are, at any depth. */
  readonly except?: readonly string[];
}

/** Rewrites the strings in plain objects and arrays. A part without changes stays the same object. */
function rewrite(data: unknown, how: Rewriting): unknown {
  if (typeof data === 'string') return how.value(data);
  if (Array.isArray(data)) {
    const items = data.map((item) => rewrite(item, how));
    return items.every((item, index) => Object.is(item, data[index])) ? data : items;
  }
  const isPlain = typeof data === 'object' && data !== null && isObjectLiteral(data);
  return isPlain ? rewriteFields(data, how) : data;
}

function rewriteFields(data: object, how: Rewriting): object {
  const fields = new Map<string, unknown>();
  let isChanged = false;
  for (const [name, field] of Object.entries(data)) {
    let key = how.key(name);
    // Two keys may differ only in their passwords.
    while (fields.has(key)) key += '…';
    const value = how.except?.includes(name) ? field : rewrite(field, how);
    isChanged ||= key !== name || !Object.is(value, field);
    // The canonical order of these members depends on the hidden values.
    const isUnsorted = value !== field && (name === '#set' || name === '#map');
    fields.set(key, isUnsorted && Array.isArray(value) ? sortedBy(JSON.stringify, value) : value);
  }
  return isChanged ? Object.fromEntries(fields) : data;
}

// Only strings are replaced, and by strings, so the data keeps its type.
const rewritten = <Data>(data: Data, how: Rewriting): Data => rewrite(data, how) as Data;

/** Applies `redactText` to all strings and keys, apart from those in some fields. */
export const redact = <Data>(data: Data, except: readonly string[] = []): Data =>
  rewritten(data, { value: redactText, key: redactText, except });

/** Like `redact`, but applies `redactProse` to the strings. */
export const redactServerData = <Data>(data: Data): Data =>
  rewritten(data, { value: redactProse, key: redactKey });

/**
 * The form in which a replay compares a saved trace with the model. Each `$NAME` is given its present value, which may be too short to be
 * hidden, or equal to that of another variable.
 */
export function comparable<Data>(data: Data): Data {
  const expand = (text: string) => {
    let rest = withoutVariables(text);
    const names = rest.includes('$') ? [...variables.keys(), ...urlPasswords.keys()] : [];
    for (const name of names.sort(longestFirst))
      rest = rest.replaceAll(`$${name}`, (found) => valueNamed(name) ?? found);
    return withoutPasswords(rest);
  };
  return rewritten(data, { value: expand, key: expand });
}

/** A sentence for each variable that stands for a value in a saved trace, and that the program has found unset. */
export function describeUnsetVariables(trace: object): readonly string[] {
  const text = JSON.stringify(trace);
  return [...variables.keys()]
    .filter((name) => variables.get(name) === undefined)
    .filter((name) => new RegExp(`\\$${escapePattern(name)}(?![A-Z]|_[A-Z])`).test(text))
    .map(
      (name) =>
        `The trace uses the environment variable ${name}, which is not set. Set it, to any value that the code accepts.`,
    );
}

/** What code that runs elsewhere may know of each variable that is set: `$NAME`, or null if the value is too short for that to stand for it. */
export const placeholders = (): Readonly<Record<string, string | null>> =>
  Object.fromEntries(
    [...variables].flatMap(([name, value]) =>
      value === undefined ? [] : [[name, isLong(value) ? `$${name}` : null]],
    ),
  );

/** A rejection may quote an error of the code, which test runners also print as its cause. */
export function rethrowRedacted(error: unknown): never {
  const errors = new Set([error]);
  for (const one of errors) {
    if (typeof one !== 'object' || one === null) continue;
    // The data of an error may be circular.
    for (const field of Object.getOwnPropertyNames(one))
      ignoringErrors(() => Reflect.set(one, field, redactServerData(Reflect.get(one, field))));
    errors.add(Reflect.get(one, 'cause'));
  }
  throw error;
}
