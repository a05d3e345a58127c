/** `transactions()`: runs a concurrent list-append workload against the user's database, and records the history for an isolation check. */

import { describeValue, ModelError } from '../../language/errors.ts';
import {
  a,
  aFunction,
  aNumber,
  fields,
  optional,
  validateArguments,
} from '../../language/validators.ts';
import { pluralise } from '../../output/text/numbers.ts';
import { randomTransactions } from './random-transactions.ts';
import type { Answer, Operation, RecordedTransaction } from './transaction.ts';

/** Options of `transactions`. */
export interface TransactionOptions {
  /** The number of concurrent clients. Default: 10. */
  readonly clients?: number;
  /** The total number of transactions. Default: 1,000. */
  readonly transactions?: number;
  /** The number of lists in use at a time. Fewer lists cause more conflicts. Default: 3. */
  readonly lists?: number;
  /** Other seeds give other transactions. Default: 1. */
  readonly seed?: number;
  /** Recognizes the errors after which a transaction certainly has no effect, such as a rejected commit. */
  readonly isRefusal?: (error: unknown) => boolean;
}

const aCount = a('a positive integer', (value) => Number.isSafeInteger(value) && Number(value) > 0);
const EXPECTED = {
  run: aFunction,
  options: fields({
    clients: optional(aCount),
    transactions: optional(aCount),
    lists: optional(aCount),
    seed: optional(aNumber),
    isRefusal: optional(aFunction),
  }),
};

/**
 * After this many errors without any commit, the server is presumed to be down. Fewer may be conflicts, after which a client must not
 * pause, because the others would then run without concurrency.
 */
const OUTAGE_ERRORS = 10;

/** Exponential backoff during an outage, in milliseconds, so that some transactions remain for when the server has restarted. */
const MIN_BACKOFF = 100;
const MAX_BACKOFF = 1000;

/** How many milliseconds the final reads wait for a server to restart. */
const RESTART_TIMEOUT = 30_000;

/** Runs operations in one transaction, and returns a response for each. */
type RunTransaction = (
  operations: readonly Operation[],
  client: string,
) => Promise<readonly unknown[]>;

/**
 * Runs random transactions from concurrent clients, and returns their history. It ends with further transactions that read every list.
 *
 * ```ts
 * const history = await transactions((operations) => inTransaction((client) => execute(client, operations)));
 * ```
 *
 * @param run runs the operations in one transaction, and returns a result for each. The result of a read is the list, or `undefined` if
 * there is none yet; that of an append is ignored. If `run` throws, the transaction may or may not have committed.
 * @param options the numbers of `clients` (10 by default), `transactions` (1,000) and `lists` in use at a time (3), and the `seed` (1).
 * `isRefusal(error)` recognises the errors that guarantee a rollback.
 * @throws the first error of `run` if no transaction with an append committed, or its last error if the final reads fail
 */
export async function transactions(
  run: RunTransaction,
  options: TransactionOptions = {},
): Promise<readonly RecordedTransaction[]> {
  validateArguments('transactions', EXPECTED, { run, options });
  const { clients = 10, transactions: total = 1000, lists = 3, seed = 1, isRefusal } = options;
  // A random prefix, because the lists of an earlier test may still exist.
  const next = randomTransactions(lists, Math.random().toString(36).slice(2, 7), seed);
  const history: RecordedTransaction[] = [];
  const errors: unknown[] = [];
  // A logical clock that orders invocations and completions as this process observes them.
  let now = 0;
  /** Runs and records a transaction, and returns whether it committed. */
  const record = async (client: string, operations: readonly Operation[]): Promise<boolean> => {
    const index = history.length;
    const invocation = { client, operations, from: now++ };
    history.push(invocation);
    let results: readonly unknown[];
    try {
      results = await run(operations, client);
    } catch (error) {
      errors.push(error);
      if (isRefusal?.(error)) history[index] = { ...invocation, to: now++ };
      return false;
    }
    history[index] = { ...invocation, to: now++, answers: parseResponses(results, operations) };
    return true;
  };
  const hasCommitted = (kind: Operation['kind']) =>
    history.some(
      ({ answers: responses, operations }) =>
        responses && operations.some((operation) => operation.kind === kind),
    );
  let remaining = total;
  let errorsInARow = 0;
  const recordAll = async (client: string): Promise<void> => {
    try {
      for (let backoff = MIN_BACKOFF; remaining-- > 0; ) {
        if (await record(client, next())) {
          errorsInARow = 0;
          backoff = MIN_BACKOFF;
        } else if (++errorsInARow >= OUTAGE_ERRORS && hasCommitted('append')) {
          await pause(backoff);
          backoff = Math.min(2 * backoff, MAX_BACKOFF);
        }
      }
    } catch (error) {
      remaining = 0;
      throw error;
    }
  };
  const names = Array.from({ length: clients }, (_, index) => `client ${index + 1}`);
  // Waits for all clients, so that none outlives the test.
  for (const result of await Promise.allSettled(names.map(recordAll)))
    if (result.status === 'rejected') throw result.reason;
  if (!hasCommitted('append') && errors.length > 0) throw errors[0];
  // Only final reads show that an append was lost.
  const keys = new Set(history.flatMap(({ operations }) => operations.map(({ key }) => key)));
  const deadline = hasCommitted('read') ? Date.now() + RESTART_TIMEOUT : 0;
  for (const key of keys) {
    const operations = [{ kind: 'read', key }] as const;
    const invocation = { client: 'at the end', operations, from: now++ };
    const results = await retryUntil(() => run(operations, invocation.client), deadline);
    const responses = parseResponses(results, operations);
    history.push({ ...invocation, to: now++, answers: responses, isLast: true });
  }
  return history;
}

const pause = (milliseconds: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, milliseconds));

/** Calls a function until it succeeds or the deadline passes. */
async function retryUntil<Result>(run: () => Promise<Result>, deadline: number): Promise<Result> {
  for (;;)
    try {
      return await run();
    } catch (error) {
      if (Date.now() > deadline) throw error;
      await pause(MIN_BACKOFF);
    }
}

/** @throws ModelError unless `run` returned a response for each operation, and a list for each `read` */
function parseResponses(results: unknown, operations: readonly Operation[]): readonly Answer[] {
  if (!Array.isArray(results) || results.length !== operations.length) {
    const description = Array.isArray(results)
      ? pluralise(results.length, 'result')
      : describeValue(results);
    throw new ModelError(
      `transactions: run returned ${description}; it must return an array with one result for each of the ${operations.length} operations. The result of an append is ignored.`,
    );
  }
  return operations.map(({ kind }, index) => {
    if (kind === 'append') return undefined;
    // A missing row is an empty list, and some database clients return numbers as strings.
    const list: unknown = results[index] ?? [];
    if (Array.isArray(list) && list.every((element) => /^-?\d+$/.test(String(element))))
      return list.map(Number);
    throw new ModelError(
      `transactions: run returned ${describeValue(list)} for a read; it must return a list of numbers, such as [1, 2], or undefined if the list does not exist.`,
    );
  });
}
