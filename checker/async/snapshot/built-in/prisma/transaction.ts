/**
 * The state of an open transaction in `fakePrisma`, and the multi-version operations on it: snapshots, uncommitted writes, and their
 * publication at commit.
 */

import { type Heap, scan, store } from './heap.ts';

export type Isolation = 'ReadCommitted' | 'RepeatableRead' | 'Serializable';

/** The index of a committed row in its table's `rows`. It identifies the row, which need not have an id, and is adjusted at each commit. */
export type Slot = number;

/** A row as a transaction sees it. */
export interface Version {
  readonly row: object;
  /** Null if the transaction has inserted the row, or if another one has changed it since the snapshot. */
  readonly slot: Slot | null;
  /** Whether the transaction has written this version. */
  readonly isOwn?: true;
}

/** An insert has no slot, and a delete has no row. */
export interface RowWrite {
  readonly slot: Slot | null;
  readonly row: object | null;
}

/** A transaction's locks, reads and writes in one table. */
export interface TableAccess {
  locks: Slot[];
  writes: readonly RowWrite[];
  /** Above read committed: the rows that were committed when its first statement began. */
  snapshot: readonly Version[] | null;
  /** If it is serializable: the filters of its statements. */
  reads: readonly object[];
  /** The rows that a waiting statement found when it began. */
  candidates: readonly Slot[] | null;
}

/** The read and write sets of a committed serializable transaction, by table. */
export interface ReadWriteSets {
  readonly reads: Readonly<Record<string, readonly object[]>>;
  /** The changed rows, both before and after. */
  readonly rows: Readonly<Record<string, readonly object[]>>;
  /** Whether it read a row that an overlapping transaction changed and committed first. */
  readonly hasStaleRead: boolean;
  readonly hasOverlapped: boolean;
}

export interface Transaction {
  /** The calling task, and the number of the transaction in that task. */
  readonly owner: string;
  readonly id: number;
  /** Null for a single statement, which commits at once unless it has to wait. */
  readonly isolation: Isolation | null;
  isAborted: boolean;
  /** The name of the transaction whose end it waits for. */
  waitsFor: string | null;
  tables: Readonly<Record<string, TableAccess>>;
  /** The serializable transactions that have committed since this serializable one began, in order. */
  overlapping: readonly ReadWriteSets[];
}

export const transactionName = ({ owner, id }: Pick<Transaction, 'owner' | 'id'>): string =>
  `${owner} #${id}`;

export const isStale = ({ slot, isOwn }: Version): boolean => slot === null && !isOwn;

/** The committed rows, in the order of a scan. */
export function committedVersions(heap: Heap): readonly Version[] {
  const slots = new Map(heap.rows.map((row, slot) => [row, slot]));
  return scan(heap).map((row) => ({ row, slot: slots.get(row)! }));
}

/** The versions after some writes, in the order of a scan. */
export function overlay(
  versions: readonly Version[],
  writes: readonly RowWrite[],
): readonly Version[] {
  const written = new Set(writes.map(({ slot }) => slot));
  return [
    ...versions.filter(({ slot }) => slot === null || !written.has(slot)),
    ...writes.flatMap(({ row, slot }): Version[] => (row ? [{ row, slot, isOwn: true }] : [])),
  ];
}

/** Fills a table with versions. Returns them in the order of its `rows`. */
export function storeVersions(heap: Heap, versions: readonly Version[]): readonly Version[] {
  const rank = ({ slot }: Version) => slot ?? Number.MAX_SAFE_INTEGER;
  const sorted = versions.toSorted((a, b) => rank(a) - rank(b));
  const rowsOf = (all: readonly Version[]) => all.map(({ row }) => row);
  store(heap, rowsOf(sorted), rowsOf(versions));
  return sorted;
}

/** Applies the writes of a committing transaction to a table, and adjusts the slots to which the others refer. */
export function publish(
  heap: Heap,
  writes: readonly RowWrite[],
  others: readonly TableAccess[],
): void {
  const stored = storeVersions(heap, overlay(committedVersions(heap), writes));
  const moved = new Map(stored.map(({ slot }, index) => [slot, index]));
  const written = new Set(writes.map(({ slot }) => slot));
  const current = (slot: Slot | null) => (slot === null ? null : (moved.get(slot) ?? null));
  const remaining = (slots: readonly Slot[]) => slots.flatMap((slot) => current(slot) ?? []);
  for (const other of others) {
    other.locks = remaining(other.locks);
    other.candidates &&= remaining(other.candidates);
    other.writes = other.writes.map(({ row, slot }) => ({ row, slot: current(slot) }));
    other.snapshot &&= other.snapshot.map(({ row, slot }) => ({
      row,
      slot: written.has(slot) ? null : current(slot),
    }));
  }
}
