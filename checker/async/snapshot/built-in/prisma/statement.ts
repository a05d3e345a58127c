/**
 * Runs one statement of `fakePrisma` inside a transaction: decides which row versions it sees, takes its row locks, and collects its
 * writes.
 */

import { uniqueViolation, writeConflict } from './errors.ts';
import { collide, type Heap, type Observer, observers, scan } from './heap.ts';
import { FakeTable } from './table.ts';
import {
  committedVersions,
  isStale,
  overlay,
  type RowWrite,
  type Slot,
  storeVersions,
  type TableAccess,
  type Transaction,
  type Version,
} from './transaction.ts';
import { columnOf, copyOf, sqlValue, toJsonb } from './values.ts';

/** The other open transactions, with their accesses to the statement's table. */
type OtherTransactions = readonly (readonly [Transaction, TableAccess])[];

/** Thrown to interrupt a statement that has to wait. It runs again when the holder of the lock has ended. */
export class LockWait {
  readonly holder: Transaction;

  constructor(holder: Transaction) {
    this.holder = holder;
  }
}

/** Whether a call involves no method of a subclass, so that the call changes no row in place and reads only what its filter says. */
export const isBuiltIn = (table: object, method: string): boolean =>
  [method, 'findMany', 'findFirst'].every(
    (name) => Reflect.get(table, name) === Reflect.get(FakeTable.prototype, name),
  );

/**
 * The effect of one call on one table while transactions are open. The table is filled with the rows that the caller sees, the method runs,
 * and its changes become the writes of the transaction. So a method of a subclass needs to know nothing of transactions.
 */
export class Statement implements Observer {
  /** The last row that has violated a unique constraint. */
  duplicate: object | undefined;
  readonly #table: Heap;
  readonly #access: TableAccess;
  readonly #others: OtherTransactions;
  readonly #committed: readonly Version[];
  readonly #visible: readonly Version[];
  /** The version from which each row descends; undefined for a new row. */
  readonly #origins = new Map<object, Version | undefined>();
  readonly #written = new Set<object>();
  /** Whether the next `lock` belongs to a single UPDATE or DELETE, which keeps its candidates while it waits. */
  #keepsCandidates = false;
  #wait: LockWait | undefined;

  constructor(table: Heap, access: TableAccess, others: OtherTransactions) {
    this.#table = table;
    this.#access = access;
    this.#others = others;
    this.#committed = committedVersions(table);
    this.#visible = overlay(access.snapshot ?? this.#committed, access.writes);
  }

  /**
   * @param method the name of the called method, if it belongs to this table
   * @throws LockWait if the statement has to wait
   */
  async run(call: () => Promise<unknown>, method?: string): Promise<unknown> {
    const table = this.#table;
    const before = { ...table };
    const copy = method && isBuiltIn(table, method) ? (row: object) => row : copyOf;
    const copies = this.#visible.map((version) => ({ ...version, row: copy(version.row) }));
    for (const [index, { row }] of copies.entries()) this.#origins.set(row, this.#visible[index]);
    this.#keepsCandidates = ['update', 'updateMany', 'delete', 'deleteMany'].includes(method ?? '');
    storeVersions(table, copies);
    observers.set(table, this);
    try {
      const result = await call();
      // A subclass may have caught the interruption.
      if (this.#wait !== undefined) throw this.#wait;
      const writes = this.#writesIn(scan(table));
      for (const { slot } of writes) if (slot !== null) this.#lockSlot(slot);
      this.#access.writes = writes;
      return result;
    } catch (error) {
      if (this.#wait !== undefined) Object.assign(table, before);
      throw this.#wait ?? error;
    } finally {
      observers.delete(table);
      storeVersions(table, this.#committed);
      if (this.#wait === undefined) this.#access.candidates = null;
    }
  }

  /** After a wait, read committed checks the rows that it found before again, but does not look for others. */
  lock<Row extends object>(matches: readonly Row[]): readonly Row[] {
    const versions = matches.map((row) => this.#origins.get(row));
    const slots = versions.flatMap((version) => version?.slot ?? []);
    const candidates = this.#keepsCandidates ? (this.#access.candidates ?? slots) : slots;
    if (this.#keepsCandidates) this.#access.candidates = candidates;
    this.#keepsCandidates = false;
    // A snapshot is the same after a wait, and its rows are locked in order until one turns out to be stale.
    const stale = versions.findIndex((version) => version !== undefined && isStale(version));
    const first =
      stale < 0 ? candidates : versions.slice(0, stale).flatMap((version) => version?.slot ?? []);
    for (const slot of first) this.#lockSlot(slot);
    if (stale >= 0) throw writeConflict();
    const locked = new Set<Slot | null>([null, ...candidates]);
    return matches.filter((_, index) => locked.has(versions[index]?.slot ?? null));
  }

  replace(before: object | undefined, after: object): void {
    this.#origins.set(after, before && this.#origins.get(before));
    this.#written.add(after);
  }

  /** A unique index holds the latest rows, whatever the snapshot, and also those that are not committed yet. */
  checkUnique(key: readonly string[], row: object, others: Iterable<object>): void {
    const collides = (other: object | null) => other !== null && collide(key, row, other);
    const conflict = overlay(this.#committed, this.#writesIn(others)).find((version) =>
      collides(version.row),
    );
    const conflictSlot = conflict && !conflict.isOwn ? conflict.slot : undefined;
    const [writer] =
      this.#others.find(([, { writes }]) =>
        writes.some((write) => collides(write.row) || write.slot === conflictSlot),
      ) ?? [];
    if (writer !== undefined) this.#waitFor(writer);
    if (conflict === undefined) return;
    this.duplicate = row;
    throw uniqueViolation(key);
  }

  #lockSlot(slot: Slot): void {
    const { locks } = this.#access;
    if (locks.includes(slot)) return;
    const [holder] = this.#others.find(([, other]) => other.locks.includes(slot)) ?? [];
    if (holder !== undefined) this.#waitFor(holder);
    locks.push(slot);
  }

  #waitFor(holder: Transaction): never {
    this.#wait ??= new LockWait(holder);
    throw this.#wait;
  }

  /** All writes of the transaction, if the table is left with these rows. */
  #writesIn(rows: Iterable<object>): readonly RowWrite[] {
    const all = [...rows];
    const missing = new Set<Version | undefined>(this.#visible);
    for (const row of all) missing.delete(this.#origins.get(row));
    const changed = all.flatMap((row): RowWrite[] => {
      const origin = this.#origins.has(row)
        ? this.#origins.get(row)
        : takeReplacedVersion(missing, row);
      const isSame = origin !== undefined && !this.#written.has(row) && isEqual(row, origin.row);
      return isSame && !origin.isOwn ? [] : [{ row, slot: origin ? slotToWrite(origin) : null }];
    });
    const deleted = [...missing].flatMap((version) => (version && slotToWrite(version)) ?? []);
    return [
      ...this.#access.writes.filter(({ row }) => row === null),
      ...deleted.map((slot) => ({ row: null, slot })),
      ...changed,
    ];
  }
}

function slotToWrite(version: Version): Slot | null {
  if (isStale(version)) throw writeConflict();
  return version.slot;
}

const isEqual = (a: object, b: object): boolean => a === b || toJsonb(a) === toJsonb(b);

/**
 * Finds and removes the version that a subclass has replaced by a new object: one with the same id or, if there is no id, the same columns.
 */
function takeReplacedVersion(missing: Set<Version | undefined>, row: object): Version | undefined {
  const idOf = (stored: object) => sqlValue(columnOf(stored, 'id')) ?? toJsonb(stored);
  const version = [...missing].find((old) => old !== undefined && idOf(old.row) === idOf(row));
  missing.delete(version);
  return version;
}
