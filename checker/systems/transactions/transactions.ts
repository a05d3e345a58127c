import { describeValue, ModelError } from '../../language/errors.ts';
import {
  a,
  aFunction,
  aNumber,
  fields,
  optional,
  validateArguments,
} from '../../language/validators.ts';
import { counted } from '../../output/report/numbers.ts';
import { randomTransactions } from './random-transactions.ts';
import type { Answer, Operation, RecordedTransaction } from './transaction.ts';

/** Options of `transactions`. */
export interface TransactionOptions {
  /** How many clients ask at the same time. Default: 10. */
  readonly clients?: number;
  /** How many transactions they run together. Default: 1,000. */
  readonly transactions?: number;
  /** How many lists are in use at a time. Fewer bring more conflicts. Default: 3. */
  readonly lists?: number;
  /** Other seeds give other transactions. Default: 1. */
  readonly seed?: number;
  /** Tells the errors after which a transaction certainly has no effect, such as a refused commit. */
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

/** After an error a client waits so many milliseconds, and after each further one twice as long, so that transactions are left when a server has started again. */
const SHORTEST_PAUSE = 100;
const LONGEST_PAUSE = 1000;

/** So many milliseconds a server has to start again before the lists are read in the end. */
const LONGEST_RESTART = 30_000;

/** Runs operations in one transaction, and returns an answer for each. */
type Run = (operations: readonly Operation[], client: string) => Promise<readonly unknown[]>;

/**
 * Runs random transactions of clients that ask at the same time, and records the answers for `checkTransactions` and `toBeSerializable`.
 *
 * ```ts
 * const history = await transactions((operations) => inTransaction((client) => answersOf(client, operations)));
 * ```
 *
 * @param run runs operations in one transaction, as the application runs its own. For a `read` it returns the list, or nothing if there is none
 * yet; for an `append` anything. If it throws, the transaction may have taken effect or not
 * @throws what `run` has thrown first, if no transaction with an append was answered; what it has thrown last, if the lists cannot be read in the end
 */
export async function transactions(
  run: Run,
  options: TransactionOptions = {},
): Promise<readonly RecordedTransaction[]> {
  validateArguments('transactions', EXPECTED, { run, options });
  const { clients = 10, transactions: most = 1000, lists = 3, seed = 1, isRefusal } = options;
  // The lists of an earlier run may still be there.
  const next = randomTransactions(lists, Math.random().toString(36).slice(2, 7), seed);
  const history: RecordedTransaction[] = [];
  const errors: unknown[] = [];
  // The order of beginnings and ends, as this process sees them.
  let now = 0;
  /** Whether a transaction was answered. */
  const record = async (client: string, operations: readonly Operation[]): Promise<boolean> => {
    const at = history.length;
    const begun = { client, operations, from: now++ };
    history.push(begun);
    let given: readonly unknown[];
    try {
      given = await run(operations, client);
    } catch (error) {
      errors.push(error);
      if (isRefusal?.(error)) history[at] = { ...begun, to: now++ };
      return false;
    }
    history[at] = { ...begun, to: now++, answers: answersIn(given, operations) };
    return true;
  };
  const isAnswered = (kind: Operation['kind']) =>
    history.some(
      ({ answers, operations }) => answers && operations.some((one) => one.kind === kind),
    );
  let left = most;
  const recordAll = async (client: string): Promise<void> => {
    try {
      for (let time = SHORTEST_PAUSE; left-- > 0; ) {
        if (await record(client, next())) time = SHORTEST_PAUSE;
        else if (isAnswered('append')) {
          await pause(time);
          time = Math.min(2 * time, LONGEST_PAUSE);
        }
      }
    } catch (error) {
      left = 0;
      throw error;
    }
  };
  const names = Array.from({ length: clients }, (_, at) => `client ${at + 1}`);
  // The other clients end before the test does.
  for (const one of await Promise.allSettled(names.map(recordAll)))
    if (one.status === 'rejected') throw one.reason;
  if (!isAnswered('append') && errors.length > 0) throw errors[0];
  // Only this shows that an append was lost.
  const used = new Set(history.flatMap(({ operations }) => operations.map(({ key }) => key)));
  const until = isAnswered('read') ? Date.now() + LONGEST_RESTART : 0;
  for (const key of used) {
    const begun = {
      client: 'at the end',
      operations: [{ kind: 'read', key }],
      from: now++,
    } as const;
    const given = await repeated(() => run(begun.operations, begun.client), until);
    const answers = answersIn(given, begun.operations);
    history.push({ ...begun, to: now++, answers, isLast: true });
  }
  return history;
}

const pause = (milliseconds: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, milliseconds));

/** Calls a function until it succeeds, or a time is over. */
async function repeated<Result>(run: () => Promise<Result>, until: number): Promise<Result> {
  for (;;)
    try {
      return await run();
    } catch (error) {
      if (Date.now() > until) throw error;
      await pause(SHORTEST_PAUSE);
    }
}

/** @throws ModelError if `run` did not return an answer for each operation, and a list for each `read` */
function answersIn(given: unknown, operations: readonly Operation[]): readonly Answer[] {
  if (!Array.isArray(given) || given.length !== operations.length) {
    const what = Array.isArray(given) ? counted(given.length, 'result') : describeValue(given);
    throw new ModelError(
      `transactions: run returned ${what}; it must return an array with one result for each of the ${operations.length} operations. The result of an append is ignored.`,
    );
  }
  return operations.map(({ kind }, at) => {
    if (kind === 'append') return undefined;
    // A missing row is an empty list, and some clients of databases return numbers as texts.
    const list: unknown = given[at] ?? [];
    if (Array.isArray(list) && list.every((one) => /^-?\d+$/.test(String(one))))
      return list.map(Number);
    throw new ModelError(
      `transactions: run returned ${describeValue(list)} for a read; it must return a list of numbers, such as [1, 2], or undefined if the list does not exist.`,
    );
  });
}
