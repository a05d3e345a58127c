/**
 * Recognizes PostgreSQL requests that run several statements. A real server would interleave these with other sessions, so Holds splits off
 * a final `COMMIT`, or warns that it explored them as one step.
 */

import type { Finding } from '../../../language/findings/finding.ts';
import { truncateLine } from '../../tasks/step-text.ts';
import type { WireResponse } from '../wire.ts';
import type { PostgresRequest } from './codec.ts';
import { parseMessages } from './messages.ts';
import { analyzeSql } from './sql.ts';
import { DEFERRABLE, type SqlDependencies } from './statement-dependencies.ts';

/**
 * Whether a request is a `CALL` or a `DO` that behaves the same inside a transaction block.
 * @param source the request and the definitions that it may run
 */
export const isRoutineWithoutCommit = ({ signature }: PostgresRequest, source: string): boolean =>
  /^(call|do) [^;]*$/.test(signature) &&
  (signature.startsWith('do') || source.includes('create or replace procedure')) &&
  !/commit|rollback|language c\b/.test(source);

/** Splits the `COMMIT` off a simple query that ends a transaction. `body` also lacks its `BEGIN`. */
export function splitOffCommit(
  { types, bytes, signature }: PostgresRequest,
  isInTransaction: boolean,
) {
  const [, begin, rest] = /^((?:begin|start)\b[^;]*; )?(.+); (?:commit|end)$/.exec(signature) ?? [];
  if (types !== 'Q' || rest === undefined || !(begin || isInTransaction)) return undefined;
  const head = bytes.toString('utf8', 5, bytes.length - 1).replace(/;\s*(commit|end)[\s;]*$/i, '');
  const body = analyzeSql(rest);
  return body.fitsInTransaction && analyzeSql(head).signature !== signature
    ? { head, body }
    : undefined;
}

/** The command tags of statements whose order relative to other sessions does not matter. */
const COMMUTING_TAG =
  /^(BEGIN|START|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SET|RESET|SHOW|PREPARE|DEALLOCATE|DISCARD|CLOSE)\b/;

/**
 * The warning about a request whose response shows that it was more than one step.
 * @param canDeferCommit whether a `COMMIT` at its end is explored as a step of its own
 */
export function compoundRequestWarning(
  { text, signature, sql }: PostgresRequest,
  response: WireResponse,
  dependencies: SqlDependencies,
  canDeferCommit: () => boolean,
): Finding | undefined {
  if (sql.writes && dependencies.sourceOf(sql).includes(DEFERRABLE))
    return {
      code: 'compound-request',
      subject: truncateLine(signature, 60),
      seen: `"${truncateLine(text, 110)}" may fire a deferred trigger, which was explored as one step with the commit.`,
      why: 'On a real server, other sessions can commit between the trigger and the commit.',
      remedy: 'Make the trigger NOT DEFERRABLE. If it takes a lock, accept this warning.',
    };
  const callsFunction = dependencies.callsCompoundFunction(sql);
  if (!callsFunction && !/;|^(call|do) /.test(signature)) return undefined;
  const tags = parseMessages(response.bytes).flatMap(({ type, body }) =>
    type === 'C' ? body.toString('utf8', 0, body.length - 1) : type === 'E' ? 'ERROR' : [],
  );
  const steps = tags.filter((tag) => !COMMUTING_TAG.test(tag));
  const isRoutine = callsFunction || steps.includes('CALL') || steps.includes('DO');
  const commitsWrite = /(INSERT|UPDATE|DELETE|MERGE).*COMMIT/.test(tags.join());
  if (!isRoutine && steps.length < 2 && (!commitsWrite || canDeferCommit())) return undefined;
  return {
    code: 'compound-request',
    subject: truncateLine(signature, 60),
    seen: `"${truncateLine(text, 110)}" ${isRoutine ? 'may run' : 'runs'} several statements, but was explored as one step.`,
    why: 'On a real server, other sessions can act between those statements.',
    remedy:
      'Send each statement as a request of its own, or declare a function that only reads as STABLE. If a lock keeps other sessions out meanwhile, or they can do no harm, accept this warning.',
  };
}
