/**
 * The server side of `fakePrisma`: executes statements in transactions, with the row locks, deadlocks and isolation levels of PostgreSQL.
 */

import { filterEntries } from '../../../../language/collections.ts';
import { isDatabaseError, transactionAborted, writeConflict } from './errors.ts';
import type { Heap } from './heap.ts';
import { mayFail, mustFail, readWriteSetsOf } from './serializable.ts';
import { isBuiltIn, LockWait, Statement } from './statement.ts';
import { FakeTable } from './table.ts';
import { committedVersions, publish, type Transaction, transactionName } from './transaction.ts';
import { copyOf, setHidden } from './values.ts';

/** The transaction to which a request belongs. */
type TransactionSession = Pick<Transaction, 'owner' | 'id' | 'isolation'>;

/** Whether a request starts a statement, resumes one that has had to wait, or requests a serialization failure if one is possible. */
export type StatementMode = 'start' | 'resume' | 'fail';

/** The response to a statement that has started to wait. Its sender then requests to resume it, and that request blocks. */
export const WAITS_FOR = 'waitsForLockOf';

/** The id of the session in which a statement of a crashed client runs. Those of living clients are positive. */
export const LATE_STATEMENT = 0;

export const isRead = (method: string): boolean =>
  ['findMany', 'findFirst', 'findUnique', 'count'].includes(method);

/** The hidden field of the fake with the open transactions, sorted by name. */
const OPEN_TRANSACTIONS = '$open';

const blockForever = () => new Promise<never>(() => {});

/** A stateless facade over a fake. All data stays in the fake itself, so that it is part of each snapshot. */
export class FakeDatabase {
  readonly #fake: object;
  readonly #tables: Readonly<Record<string, Heap>>;

  constructor(fake: object) {
    this.#fake = fake;
    this.#tables = filterEntries(Object(fake), ([, value]) => value instanceof FakeTable);
  }

  get #open(): readonly Transaction[] {
    return Reflect.get(this.#fake, OPEN_TRANSACTIONS) ?? [];
  }

  set #open(all: readonly Transaction[]) {
    const sorted = all.toSorted((a, b) => (transactionName(a) < transactionName(b) ? -1 : 1));
    setHidden(this.#fake, OPEN_TRANSACTIONS, all.length === 0 ? undefined : sorted);
  }

  /** Whether no transaction is open and no statement is waiting. */
  get isIdle(): boolean {
    return this.#open.length === 0;
  }

  /** Runs a call such as `user.update`. */
  async execute(
    session: TransactionSession,
    mode: StatementMode,
    call: string,
    args: readonly unknown[],
  ) {
    const [table = '', method = ''] = call.split('.');
    const tx = this.#transactionOf(session);
    const next = { reads: method === 'create' ? undefined : table, writes: !isRead(method) };
    if (mode === 'fail' && (tx.waitsFor !== null || !mayFail(tx, next))) return blockForever();
    if (tx.isAborted) throw transactionAborted();
    if (tx.waitsFor !== null && !this.#isDeadlocked(tx)) return blockForever();
    // Whichever transaction in a deadlock is resumed first becomes its victim.
    const fails = mode === 'fail' || tx.waitsFor !== null;
    return this.#respond(tx, () =>
      fails ? Promise.reject(writeConflict()) : this.#run(tx, table, method, args),
    );
  }

  /** Turns the result of a statement into a response, and updates its transaction. */
  async #respond(tx: Transaction, run: () => Promise<unknown>): Promise<unknown> {
    try {
      return await run();
    } catch (error) {
      if (error instanceof LockWait) {
        // Nobody would resume it, so it arrives when the lock is free.
        if (tx.id === LATE_STATEMENT) return blockForever();
        tx.waitsFor = transactionName(error.holder);
        return { [WAITS_FOR]: error.holder.owner };
      }
      if (isDatabaseError(error)) this.#abort(tx);
      throw error;
    } finally {
      if (tx.isolation === null && tx.waitsFor === null) this.#commit(tx);
      else if (holdsNothing(tx)) this.#end(tx);
    }
  }

  /** As in PostgreSQL, committing an aborted transaction rolls it back without an error. */
  async commit(session: TransactionSession, mode: StatementMode): Promise<void> {
    const tx = this.#transactionOf(session);
    if (mode === 'fail' && !mayFail(tx, { reads: undefined, writes: false })) return blockForever();
    if (tx.isolation === 'Serializable' && !tx.isAborted) {
      const sets = readWriteSetsOf(tx, this.#tables);
      if (mode === 'fail' || mustFail(sets, tx.overlapping, this.#tables)) {
        this.#end(tx);
        throw writeConflict();
      }
      for (const other of this.#open)
        if (other.isolation === 'Serializable' && !other.isAborted)
          other.overlapping = [...other.overlapping, sets];
    }
    this.#commit(tx);
  }

  rollBack(session: TransactionSession): void {
    this.#end(this.#transactionOf(session));
  }

  /** Rolls back a transaction whose connection has failed. It stays aborted, so that a statement that is still in flight has no effect. */
  abandon(session: TransactionSession): void {
    this.#abort(this.#transactionOf(session));
  }

  /** Negates the id of a transaction whose commit is in flight, so that it survives its client's crash. Blocks if that is impossible. */
  async detach(session: TransactionSession): Promise<void> {
    const name = transactionName(session);
    const tx = this.#find(name);
    const detached = tx && { ...tx, id: -tx.id };
    if (!detached || this.#find(transactionName(detached))) return blockForever();
    for (const waiter of this.#open)
      if (waiter.waitsFor === name) waiter.waitsFor = transactionName(detached);
    this.#open = this.#open.map((other) => (other === tx ? detached : other));
  }

  rollBackAllOf(owner: string): void {
    for (const other of this.#open) if (other.owner === owner && other.id > 0) this.#end(other);
  }

  /** A transaction begins with its first statement, when PostgreSQL takes the snapshot. */
  #transactionOf(session: TransactionSession): Transaction {
    const existing = this.#find(transactionName(session));
    if (existing !== undefined) return existing;
    const hasSnapshot = session.isolation !== null && session.isolation !== 'ReadCommitted';
    const tables = Object.entries(this.#tables).map(([name, table]) => {
      const snapshot = hasSnapshot ? committedVersions(table) : null;
      return [name, { locks: [], writes: [], snapshot, reads: [], candidates: null }];
    });
    const transaction = {
      ...session,
      isAborted: false,
      waitsFor: null,
      tables: Object.fromEntries(tables),
      overlapping: [],
    };
    this.#open = [...this.#open, transaction];
    return transaction;
  }

  async #run(tx: Transaction, name: string, method: string, args: readonly unknown[]) {
    const [table, access] = [this.#tables[name]!, tx.tables[name]!];
    // A method of a subclass may read any row, and use other tables.
    const isStandard = isBuiltIn(table, method);
    const otherTables = isStandard ? [] : Object.keys(tx.tables).filter((other) => other !== name);
    const where = isStandard ? Reflect.get(Object(args[0]), 'where') : undefined;
    const noteRead = () => {
      if (tx.isolation === 'Serializable' && !(isStandard && method === 'create'))
        access.reads = [...access.reads, copyOf(where ?? {})];
    };
    const statement = this.#statementOn(name, tx);
    const run = otherTables.reduce(
      (inner, other) => () => this.#statementOn(other, tx).run(inner),
      () => statement.run(() => Reflect.apply(Reflect.get(table, method), table, args), method),
    );
    const before = Object.values(tx.tables).map((access) => [access, access.writes] as const);
    try {
      const result = await run();
      noteRead();
      return result;
    } catch (error) {
      for (const [access, writes] of before) access.writes = writes;
      const { code } = Object(error);
      // A statement that finds no row has read, too.
      if (code === 'P2025') noteRead();
      if (code !== 'P2002' || tx.isolation !== 'Serializable') throw error;
      // PostgreSQL looks for a serialization failure before it reports a duplicate.
      access.writes = [...access.writes, { slot: null, row: statement.duplicate ?? null }];
      const sets = readWriteSetsOf(tx, this.#tables);
      throw mustFail(sets, tx.overlapping, this.#tables) ? writeConflict() : error;
    }
  }

  #find(name: string | null | undefined): Transaction | undefined {
    return this.#open.find((other) => transactionName(other) === name);
  }

  #statementOn(name: string, tx: Transaction): Statement {
    const others = this.#open
      .filter((other) => other !== tx && !other.isAborted)
      .map((other) => [other, other.tables[name]!] as const);
    return new Statement(this.#tables[name]!, tx.tables[name]!, others);
  }

  #isDeadlocked(tx: Transaction): boolean {
    let waiter: Transaction | undefined = tx;
    for (const _ of this.#open) {
      waiter = this.#find(waiter?.waitsFor);
      if (waiter === tx) return true;
    }
    return false;
  }

  #commit(tx: Transaction): void {
    this.#end(tx);
    for (const [name, { writes }] of Object.entries(tx.tables)) {
      const others = this.#open.flatMap((other) => other.tables[name] ?? []);
      if (writes.length > 0) publish(this.#tables[name]!, writes, others);
    }
  }

  /** PostgreSQL releases the locks at the error, without waiting for the rollback. */
  #abort(tx: Transaction): void {
    Object.assign(tx, { isAborted: true, waitsFor: null, tables: {}, overlapping: [] });
    this.#wakeWaitersOf(tx);
  }

  #end(tx: Transaction): void {
    this.#open = this.#open.filter((other) => other !== tx);
    this.#wakeWaitersOf(tx);
  }

  #wakeWaitersOf(holder: Transaction): void {
    for (const waiter of this.#open.filter((other) => other.waitsFor === transactionName(holder))) {
      waiter.waitsFor = null;
      if (waiter.isolation !== null) continue;
      // If a response is lost, nobody resumes a single statement. So it gives up its locks, as if it had been slow to take them.
      for (const access of Object.values(waiter.tables)) access.locks = [];
      this.#wakeWaitersOf(waiter);
    }
  }
}

/** Until it takes a lock, a read committed transaction need not be stored in the state. */
const holdsNothing = ({ isolation, isAborted, waitsFor, tables }: Transaction): boolean =>
  isolation === 'ReadCommitted' &&
  !isAborted &&
  waitsFor === null &&
  Object.values(tables).every(({ locks, writes }) => locks.length + writes.length === 0);
