/**
 * Counts the queries that the functions of a database run. Each query of a volatile function sees the latest commits, so on a real server
 * other sessions can act between two of them.
 */

import type { PostgresClient } from './client.ts';
import { callAt, type Token, tokensOf, wordsAt } from './tokens.ts';

interface Routine {
  readonly name: string;
  readonly isVolatile: boolean;
  /** Null if it is in a language that Holds cannot read. */
  readonly body: string | null;
}

/** Built-in objects have lower ids. */
const ROUTINES = `SELECT lower(proname) AS name, provolatile = 'v' AS "isVolatile",
    CASE WHEN lanname IN ('sql', 'plpgsql') THEN coalesce(pg_get_function_sqlbody(p.oid), prosrc) END AS body
  FROM pg_proc p JOIN pg_language l ON l.oid = prolang WHERE p.oid >= 16384 AND lanname NOT IN ('c', 'internal')`;
const RELATIONS = `SELECT lower(relname) AS name FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm', 'f')`;

/** Counts stop here, because only this number matters. */
const SEVERAL = 2;

const USES_RELATION = /^(from|insert|update|merge|table|truncate|lock)$/;
const IS_QUERY = /^(execute|pg_(try_)?advisory_\w+)$/;

type Statement = readonly Token[];

/** Splits a body into its statements. The head of an `IF` or a loop is one too. */
function statementsOf(body: string): readonly Statement[] {
  const statements: Token[][] = [[]];
  for (const token of tokensOf(body)) {
    const current = statements.at(-1) ?? [];
    current.push(token);
    const has = (...words: string[]) => current.some(({ word }) => words.includes(word));
    if (token.value !== undefined && has('execute')) current.push(...tokensOf(token.value));
    const endsCondition = token.word === 'then' && token.parent < 0 && has('if', 'elsif');
    if (token.word === ';' || token.word === 'loop' || endsCondition) statements.push([]);
  }
  return statements;
}

/** The most queries on any path through a body, where a loop runs twice. */
function longestPath(body: readonly Statement[], count: (statement: Statement) => number): number {
  const conditionals: { before: number; most: number }[] = [];
  let [queries, repetitions] = [0, 1];
  for (const statement of body) {
    const words = wordsAt(statement, 0, statement.length);
    const open = conditionals.at(-1) ?? { before: queries, most: queries };
    open.most = Math.max(open.most, queries);
    if (/^(else|elsif) /.test(words)) queries = open.before;
    queries += count(statement) * repetitions;
    if (words.startsWith('elsif ')) open.before = queries;
    else if (words.endsWith(' then')) conditionals.push({ before: queries, most: queries });
    else if (words === 'end if ;') queries = conditionals.pop()?.most ?? queries;
    else if (words === 'end loop') repetitions /= 2;
    else if (/(^| )loop$/.test(words)) repetitions *= 2;
  }
  return queries;
}

/** The columns of an `INSERT` look like the arguments of a call. */
const callsIn = (statement: Statement): readonly string[] =>
  statement.flatMap((_, index) =>
    /(^| )into( \S+ \.)?$/.test(wordsAt(statement, index - 3, 3))
      ? []
      : (callAt(statement, index) ?? []),
  );

export class FunctionQueries {
  /** For each function, how many queries of a call take a snapshot of their own. Overloads share an entry. */
  readonly #counts = new Map<string, number>();
  /** The stable functions that run queries. Like views, they read the snapshot of their caller. */
  readonly #readers = new Set<string>();
  #relations: ReadonlySet<string> = new Set();

  async load(client: PostgresClient): Promise<void> {
    const relations = await client.rows<{ readonly name: string }>(RELATIONS);
    this.#relations = new Set(relations.map(({ name }) => name));
    const routines = (await client.rows<Routine>(ROUTINES)).map((routine) => ({
      ...routine,
      statements: statementsOf(routine.body ?? ''),
    }));
    // Functions call each other in any order, so this repeats until it learns nothing new.
    for (let isNew = true; isNew; ) {
      isNew = false;
      for (const { name, isVolatile, body, statements } of routines) {
        const isReader = !isVolatile && statements.some((one) => this.#isQuery(one));
        const countOf = (one: Statement) =>
          Number(isVolatile && this.#isQuery(one)) + this.#queriesOfCalls(one);
        const count = isVolatile && body === null ? SEVERAL : longestPath(statements, countOf);
        const known = this.#counts.get(name) ?? 0;
        isNew ||= Math.min(count, SEVERAL) > known || (isReader && !this.#readers.has(name));
        this.#counts.set(name, Math.max(known, Math.min(count, SEVERAL)));
        if (isReader) this.#readers.add(name);
      }
    }
  }

  /** Whether the functions that a statement or a definition calls may run several queries. */
  runsSeveral(sql: string): boolean {
    return this.#queriesOfCalls(tokensOf(sql)) >= SEVERAL;
  }

  #queriesOfCalls(statement: Statement): number {
    return callsIn(statement).reduce((sum, name) => sum + (this.#counts.get(name) ?? 0), 0);
  }

  #isQuery(statement: Statement): boolean {
    const words = statement.map(({ word }) => word);
    const namesRelation = words.some((word) => this.#relations.has(word.replaceAll('"', '')));
    return (
      words.some((word) => IS_QUERY.test(word) || (namesRelation && USES_RELATION.test(word))) ||
      callsIn(statement).some((name) => this.#readers.has(name))
    );
  }
}
