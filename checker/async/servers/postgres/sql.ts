/**
 * Classifies the SQL of an intercepted request by its keywords, to decide whether it is a step, may write, or is forbidden. Comments,
 * strings and function bodies are skipped, so their contents never count.
 */

import { getOrCreate } from '../../../language/collections.ts';
import type { WireRequest } from '../wire.ts';
import { tokensOf } from './tokens.ts';

export interface Sql {
  /** On one line, without comments, quotes around names, or passwords. */
  readonly text: string;
  /** The normalized statement, without constants and the names of savepoints. */
  readonly signature: string;
  readonly kind: WireRequest['kind'];
  readonly forbidden: string | undefined;
  /** Whether it behaves the same inside a transaction block. */
  readonly fitsInTransaction: boolean;
  /** Whether it writes or locks rows by itself, apart from the functions that it calls. */
  readonly writes: boolean;
  /** The names that stand before a parenthesis, with their schema if they have one. */
  readonly calls: readonly string[];
  /** Whether it may change the schema, or lock a whole table. */
  readonly mayChangeSchema: boolean;
  readonly listens: boolean;
  /** Whether it begins a transaction, and does nothing else. */
  readonly onlyBegins: boolean;
  /** Whether it may leave something in the session, apart from the user's functions that it calls. Only the server knows if it does. */
  readonly mayChangeSession: boolean;
}

/** Clients send these when they connect, or depending on their caches. */
const HOUSEKEEPING =
  /^(select version \( \)$|show (?!\w+_timeout)|deallocate |select .* from pg_catalog \. pg_type )/;
const SETTING = /^(set (?!constraints)|savepoint |release )/;
const FORBIDDEN =
  /^(copy|refresh|prepare transaction|(create|alter|drop) (database|role|user(?! mapping)|group|tablespace|subscription|system))\b/;
const NEEDS_AUTOCOMMIT =
  /^(begin|start|commit|end|rollback|abort|call|do|vacuum|reindex|cluster|discard|listen|unlisten|lock|declare|savepoint|release)\b|\bconcurrently\b/;
const READING = /^(\( )*(select|with|values|table|show|explain|fetch|set|reset)\b/;
const WRITING = /(^| )(insert|update|delete|merge|into|share) /;
const SCHEMA = /^(create|alter|drop|do|call|lock|truncate|reindex|cluster|vacuum)\b/;
const SESSION =
  /^(set (?!local |transaction |constraints )|(reset|listen|unlisten|discard|prepare|execute|do|call|create|drop) )|\b(set_config|pg_\w+|temp|temporary)\b/;

/** Splits SQL into statements, each as its lower-case tokens with a space between them and `?` for each constant. */
function tokenize(sql: string): { readonly text: string; readonly statements: readonly string[] } {
  let text = '';
  const tokens: string[] = [];
  let previousEnd = 0;
  for (const { text: token, word, start, end } of tokensOf(sql)) {
    if (start > previousEnd) text += ' ';
    previousEnd = end;
    if (word !== '?') text += token.replace(/^"|"$/g, '');
    else text += tokens.at(-1) === 'password' ? "'…'" : token.replace(/\s+/g, ' ');
    tokens.push(tokens.at(-1) === 'savepoint' ? '?' : word);
  }
  const statements = tokens.join(' ').split(/ ?; ?/);
  return { text: text.trim(), statements: statements.filter((statement) => statement !== '') };
}

/** Omits the noise that query builders add: the default schema and long lists of columns. */
const abbreviate = (text: string): string =>
  text
    .replace(/\bpublic\./g, '')
    .replace(/\b(select) (?:(?!select | from ).){40,}( from )/gi, '$1 …$2')
    .replace(/\b(returning) [^();]{40,}/gi, '$1 …')
    .replace(/\b(insert into \S+) \([^()]{40,}\)/gi, '$1 (…)');

function kindOf(statements: readonly string[]): Sql['kind'] {
  if (statements.every((statement) => HOUSEKEEPING.test(statement))) return 'housekeeping';
  return statements.every((statement) => SETTING.test(statement)) ? 'setting' : 'step';
}

function analyze(sql: string): Sql {
  const { text, statements } = tokenize(sql);
  const some = (pattern: RegExp) => statements.some((statement) => pattern.test(statement));
  const signature = statements.join('; ');
  const calls = [...signature.matchAll(/((?:\S+ \. )?\S+) \(/g)].map(([, name = '']) =>
    name.replace(/[" ]/g, ''),
  );
  const [forbidden] = statements.flatMap((statement) => FORBIDDEN.exec(statement)?.[0] ?? []);
  return {
    text: abbreviate(text),
    signature,
    kind: kindOf(statements),
    forbidden: forbidden?.toUpperCase(),
    fitsInTransaction: !some(NEEDS_AUTOCOMMIT),
    writes: some(WRITING) || !statements.every((statement) => READING.test(statement)),
    calls,
    mayChangeSchema: some(SCHEMA),
    listens: some(/^listen /),
    onlyBegins: statements.length === 1 && some(/^(begin|start)\b/),
    mayChangeSession: kindOf(statements) !== 'housekeeping' && some(SESSION),
  };
}

const MAX_CACHED = 2000;
const cache = new Map<string, Sql>();

/** Every execution repeats the same statements, so the results are cached. */
export function analyzeSql(sql: string): Sql {
  if (cache.size > MAX_CACHED) cache.clear();
  return getOrCreate(cache, sql, () => analyze(sql));
}

export const literal = (text: string): string =>
  `E'${text.replaceAll('\\', '\\\\').replaceAll("'", "''")}'`;
