/**
 * The client side of `fakePrisma`, which runs inside a task: it turns Prisma calls and interactive transactions into requests to the fake
 * database.
 */

import { isObject } from '../../../../language/validators.ts';
import { abortSearch, currentRuntime } from '../../../runtime/runtime.ts';
import {
  type DriverContext,
  EXECUTE,
  type FakeDriver,
  type SendRequest,
} from '../../../tasks/driver.ts';
import { isRead, LATE_STATEMENT, type StatementMode, WAITS_FOR } from './database.ts';
import { transactionError } from './errors.ts';
import type { Isolation } from './transaction.ts';
import { definedEntries } from './values.ts';

export interface PrismaTransactionOptions {
  /** `ReadCommitted` by default, `RepeatableRead` or `Serializable`. */
  readonly isolationLevel?: string | undefined;
  /** After this many milliseconds, 5000 by default, the transaction is rolled back. */
  readonly timeout?: number | undefined;
  /** It has no effect, because the connection pool is unlimited. */
  readonly maxWait?: number | undefined;
}

const ISOLATION_LEVELS = new Map<string, Isolation>([
  // PostgreSQL never reads uncommitted rows.
  ['ReadUncommitted', 'ReadCommitted'],
  ['ReadCommitted', 'ReadCommitted'],
  ['RepeatableRead', 'RepeatableRead'],
  ['Serializable', 'Serializable'],
]);

/** Sends the statements of all tables to the database, and runs interactive transactions. */
export const PRISMA_DRIVER: FakeDriver = {
  connect(context) {
    let lastId = 0;
    return (method, args) => {
      if (method === '$transaction') return runTransaction(context, ++lastId, args);
      if (!method.includes('.')) return context.send(method, args);
      return openSession(context.send, ++lastId, null)(method, args);
    };
  },
  takesCallback: (method) => method === '$transaction',
  alternatives: (method, [id, _, isolation, call, ...args]) =>
    method === EXECUTE && isolation === 'Serializable' && call !== 'rollback' && call !== 'abandon'
      ? [[id, 'fail', isolation, call, ...args]]
      : [],
  // PostgreSQL notices a dead client only after the statement. Anything but a commit or a statement on its own is then rolled back.
  afterCrash(method, [id, , isolation, call, ...args]) {
    if (method !== EXECUTE) return undefined;
    if (isolation === null)
      return isRead(String(call).split('.')[1] ?? '')
        ? undefined
        : { args: [LATE_STATEMENT, 'start', null, call, ...args] };
    if (call !== 'commit') return undefined;
    return {
      detach: [id, 'start', isolation, 'detach'],
      args: [-Number(id), 'start', isolation, call],
    };
  },
};

/** Sends statements in one session. Each one is resumed for as long as it has to wait for locks. */
const openSession =
  (send: SendRequest, id: number, isolation: Isolation | null) =>
  async (call: string, args: readonly unknown[] = []): Promise<unknown> => {
    for (let mode: StatementMode = 'start'; ; mode = 'resume') {
      const response = await send(EXECUTE, [id, mode, isolation, call, ...args]);
      if (!isObject(response) || !(WAITS_FOR in response)) return response;
    }
  };

async function runTransaction(
  context: DriverContext,
  id: number,
  [work, options = {}]: readonly unknown[],
) {
  if (typeof work !== 'function')
    abortSearch(
      'fakePrisma does not support $transaction([…]). Use $transaction(async (tx) => { … }).',
    );
  const { isolationLevel = 'ReadCommitted', timeout = 5000, maxWait, ...others } = Object(options);
  for (const [name] of definedEntries(others))
    abortSearch(`fakePrisma does not support the option ${name} of $transaction. Remove it.`);
  const isolation = ISOLATION_LEVELS.get(isolationLevel);
  if (isolation === undefined) throw transactionError(`Invalid isolation level: ${isolationLevel}`);
  const connection = new TxConnection(openSession(context.send, id, isolation), isolation);
  // A driver runs only in a task.
  const { timers } = currentRuntime()!.host;
  const timer = timers.start('transaction', () => connection.expire(), timeout);
  let result: unknown;
  try {
    result = await work(context.clientWith((call, args) => connection.query(call, args)));
  } catch (error) {
    timers.stop(timer);
    await connection.rollBack();
    throw error;
  }
  timers.stop(timer);
  await connection.commit();
  return result;
}

/** The error that the fault `loss` raises. */
const isLoss = (error: unknown): boolean => error instanceof Error && error.message === 'no answer';

/** The connection of a transaction, which sends one statement at a time. */
class TxConnection {
  readonly #send: ReturnType<typeof openSession>;
  readonly #isolation: Isolation;
  #status: 'open' | 'committed' | 'rolled back' | 'expired' = 'open';
  #queue: Promise<unknown> = Promise.resolve();
  /** Whether the database must be notified when the transaction ends. Reads at read committed leave nothing behind. */
  #hasState = false;
  /** The error with which the connection has failed. */
  #loss: unknown;

  constructor(send: ReturnType<typeof openSession>, isolation: Isolation) {
    this.#send = send;
    this.#isolation = isolation;
  }

  async query(call: string, args: readonly unknown[]): Promise<unknown> {
    const [, method] = call.split('.');
    if (method === undefined)
      abortSearch(
        `fakePrisma does not support ${call} in a transaction. Use only the tables of tx.`,
      );
    this.#requireOpen('query');
    this.#hasState ||= this.#isolation !== 'ReadCommitted' || !isRead(method);
    return this.#enqueue(call, args);
  }

  async commit(): Promise<void> {
    this.#requireOpen('commit');
    this.#status = 'committed';
    await (this.#hasState ? this.#enqueue('commit') : this.#queue);
    if (this.#loss !== undefined) throw this.#loss;
  }

  async rollBack(status: 'rolled back' | 'expired' = 'rolled back'): Promise<void> {
    const isOpen = this.#status === 'open';
    if (isOpen) this.#status = status;
    // Prisma reports the error of the callback, not that of the rollback.
    if (isOpen && this.#hasState) await this.#enqueue('rollback').catch(() => {});
  }

  /** The callback keeps running, but its next statement fails. */
  expire(): void {
    void this.rollBack('expired');
  }

  #requireOpen(operation: string): void {
    if (this.#status === 'open') return;
    const article = this.#status === 'expired' ? 'an' : 'a';
    throw transactionError(
      `A ${operation} cannot be executed on ${article} ${this.#status} transaction.`,
    );
  }

  #enqueue(call: string, args: readonly unknown[] = []): Promise<unknown> {
    const result = this.#queue.then(() =>
      this.#loss === undefined ? this.#send(call, args) : Promise.reject(this.#loss),
    );
    this.#queue = result.catch((error) => {
      if (!isLoss(error) || this.#loss !== undefined) return;
      this.#loss = error;
      if (this.#hasState) this.#abandon();
    });
    return result;
  }

  /** The server notices a failed connection sooner or later. The task does not wait for that. */
  #abandon(): void {
    this.#send('abandon').catch(() => this.#abandon());
  }
}
