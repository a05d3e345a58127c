/**
 * The server side of `fakePrisma`: executes statements in transactions, with the row locks, deadlocks and isolation levels of PostgreSQL.
 */

import { isDatabaseError, transactionAborted, writeConflict } from './errors.ts';
import type { Heap } from './heap.ts';
import { footprintOf, mayFail, mustFail } from './serializable.ts';
import { isBuiltIn, LockWait, Statement } from './statement.ts';
import { FakeTable } from './table.ts';
import { nameOf, publish, type Transaction, versionsIn } from './transaction.ts';
import { copyOf, setHidden } from './values.ts';

/** The transaction to which a request belongs. */
export type Session = Pick<Transaction, 'owner' | 'id' | 'isolation'>;

/** Whether a request starts a statement, resumes one that has had to wait, or asks for a serialization failure if one is possible. */
export type Mode = 'start' | 'resume' | 'fail';

/** The response to a statement that has begun to wait. Its sender asks to resume it, and that request blocks. */
export const WAITS = 'waitsForLockOf';

export const isRead = (method: string): boolean =>
  ['findMany', 'findFirst', 'findUnique', 'count'].includes(method);

/** The hidden field of the fake with the open transactions, sorted by name. */
const OPEN = '$open';

const blocked = () => new Promise<never>(() => {});

/** A stateless view of a fake. All data stays in the fake itself, so that it is part of each snapshot. */
export class Database {
  readonly #fake: object;
  readonly #tables: Readonly<Record<string, Heap>>;

  constructor(fake: object) {
    this.#fake = fake;
    this.#tables = Object.fromEntries(
      Object.entries(fake).filter(([, one]) => one instanceof FakeTable),
    );
  }

  get #open(): readonly Transaction[] {
    return Reflect.get(this.#fake, OPEN) ?? [];
  }

  set #open(all: readonly Transaction[]) {
    const sorted = all.toSorted((one, other) => (nameOf(one) < nameOf(other) ? -1 : 1));
    setHidden(this.#fake, OPEN, all.length === 0 ? undefined : sorted);
  }

  /** Whether no transaction is open and no statement is waiting. */
  get isIdle(): boolean {
    return this.#open.length === 0;
  }

  /** Runs a call such as `user.update`. */
  async execute(session: Session, mode: Mode, call: string, args: readonly unknown[]) {
    const [table = '', method = ''] = call.split('.');
    const own = this.#transactionOf(session);
    const next = { reads: method === 'create' ? undefined : table, writes: !isRead(method) };
    if (mode === 'fail' && (own.waitsFor !== null || !mayFail(own, next))) return blocked();
    if (own.isAborted) throw transactionAborted();
    if (own.waitsFor !== null && !this.#isDeadlocked(own)) return blocked();
    // Whichever member of a deadlock is resumed first becomes its victim.
    const fails = mode === 'fail' || own.waitsFor !== null;
    return this.#respond(own, () =>
      fails ? Promise.reject(writeConflict()) : this.#run(own, table, method, args),
    );
  }

  /** Turns the result of a statement into a response, and updates its transaction. */
  async #respond(own: Transaction, run: () => Promise<unknown>): Promise<unknown> {
    try {
      return await run();
    } catch (error) {
      if (error instanceof LockWait) {
        own.waitsFor = nameOf(error.holder);
        return { [WAITS]: error.holder.owner };
      }
      if (isDatabaseError(error)) this.#abort(own);
      throw error;
    } finally {
      if (own.isolation === null && own.waitsFor === null) this.#commit(own);
      else if (holdsNothing(own)) this.#end(own);
    }
  }

  /** As in PostgreSQL, committing an aborted transaction rolls it back without an error. */
  async commit(session: Session, mode: Mode): Promise<void> {
    const own = this.#transactionOf(session);
    if (mode === 'fail' && !mayFail(own, { reads: undefined, writes: false })) return blocked();
    if (own.isolation === 'Serializable' && !own.isAborted) {
      const footprint = footprintOf(own, this.#tables);
      if (mode === 'fail' || mustFail(footprint, own.overlapping, this.#tables)) {
        this.#end(own);
        throw writeConflict();
      }
      for (const other of this.#open)
        if (other.isolation === 'Serializable' && !other.isAborted)
          other.overlapping = [...other.overlapping, footprint];
    }
    this.#commit(own);
  }

  rollBack(session: Session): void {
    this.#end(this.#transactionOf(session));
  }

  /** Rolls back a transaction whose connection has failed. It stays aborted, so that a statement that is still in flight has no effect. */
  abandon(session: Session): void {
    this.#abort(this.#transactionOf(session));
  }

  rollBackAllOf(owner: string): void {
    for (const one of this.#open) if (one.owner === owner) this.#end(one);
  }

  /** A transaction begins with its first statement, when PostgreSQL takes the snapshot. */
  #transactionOf(session: Session): Transaction {
    const known = this.#open.find((one) => nameOf(one) === nameOf(session));
    if (known !== undefined) return known;
    const hasSnapshot = session.isolation !== null && session.isolation !== 'ReadCommitted';
    const tables = Object.entries(this.#tables).map(([name, table]) => {
      const snapshot = hasSnapshot ? versionsIn(table) : null;
      return [name, { locks: [], writes: [], snapshot, reads: [], candidates: null }];
    });
    const begun = {
      ...session,
      isAborted: false,
      waitsFor: null,
      tables: Object.fromEntries(tables),
      overlapping: [],
    };
    this.#open = [...this.#open, begun];
    return begun;
  }

  async #run(own: Transaction, name: string, method: string, args: readonly unknown[]) {
    const [table, access] = [this.#tables[name]!, own.tables[name]!];
    // A method of a subclass may read any row, and use other tables.
    const isKnown = isBuiltIn(table, method);
    const related = isKnown ? [] : Object.keys(own.tables).filter((other) => other !== name);
    const where = isKnown ? Reflect.get(Object(args[0]), 'where') : undefined;
    const noteRead = () => {
      if (own.isolation === 'Serializable' && !(isKnown && method === 'create'))
        access.reads = [...access.reads, copyOf(where ?? {})];
    };
    const statement = this.#statementOn(name, own);
    const run = related.reduce(
      (inner, other) => () => this.#statementOn(other, own).run(inner),
      () => statement.run(() => Reflect.apply(Reflect.get(table, method), table, args), method),
    );
    const before = Object.values(own.tables).map((one) => [one, one.writes] as const);
    try {
      const result = await run();
      noteRead();
      return result;
    } catch (error) {
      for (const [one, writes] of before) one.writes = writes;
      const { code } = Object(error);
      // A statement that finds no row has read, too.
      if (code === 'P2025') noteRead();
      if (code !== 'P2002' || own.isolation !== 'Serializable') throw error;
      // PostgreSQL looks for a serialization failure before it reports a duplicate.
      access.writes = [...access.writes, { slot: null, row: statement.duplicate ?? null }];
      const footprint = footprintOf(own, this.#tables);
      throw mustFail(footprint, own.overlapping, this.#tables) ? writeConflict() : error;
    }
  }

  #statementOn(name: string, own: Transaction): Statement {
    const others = this.#open
      .filter((other) => other !== own && !other.isAborted)
      .map((other) => [other, other.tables[name]!] as const);
    return new Statement(this.#tables[name]!, own.tables[name]!, others);
  }

  #isDeadlocked(own: Transaction): boolean {
    let member: Transaction | undefined = own;
    for (const _ of this.#open) {
      const holder: string | null | undefined = member?.waitsFor;
      member = this.#open.find((one) => nameOf(one) === holder);
      if (member === own) return true;
    }
    return false;
  }

  #commit(own: Transaction): void {
    this.#end(own);
    for (const [name, { writes }] of Object.entries(own.tables)) {
      const others = this.#open.flatMap((other) => other.tables[name] ?? []);
      if (writes.length > 0) publish(this.#tables[name]!, writes, others);
    }
  }

  /** PostgreSQL releases the locks at the error, without waiting for the rollback. */
  #abort(own: Transaction): void {
    Object.assign(own, { isAborted: true, waitsFor: null, tables: {}, overlapping: [] });
    this.#wakeWaitersOf(own);
  }

  #end(own: Transaction): void {
    this.#open = this.#open.filter((one) => one !== own);
    this.#wakeWaitersOf(own);
  }

  #wakeWaitersOf(holder: Transaction): void {
    for (const waiter of this.#open.filter((one) => one.waitsFor === nameOf(holder))) {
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
