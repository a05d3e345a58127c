// Decides when a serializable transaction of `fakePrisma` must or may fail.
// PostgreSQL's serializable snapshot isolation looks for two consecutive read-write conflicts between overlapping transactions. It tracks
// reads by row, page or table, depending on the query plan. So a transaction must fail if the conflicts are real, and may fail if they
// exist between whole tables.

import { mapValues } from '../../../../language/collections.ts';
import { compileFilter } from './filter.ts';
import { type Heap, uniqueKeysOf } from './heap.ts';
import type { ReadWriteSets, TableAccess, Transaction } from './transaction.ts';

type Heaps = Readonly<Record<string, Heap>>;
type ByTable = ReadWriteSets['rows'];

/** The read and write sets that a transaction would leave if it committed now. */
export function readWriteSetsOf({ tables, overlapping }: Transaction, heaps: Heaps): ReadWriteSets {
  const byTable = (select: (access: TableAccess, heap: Heap) => readonly object[]) =>
    mapValues(tables, (access, name) => select(access, heaps[name]!));
  const reads = byTable((access) => access.reads);
  const rows = byTable(({ writes }, heap) =>
    writes.flatMap(({ slot, row }) => [heap.rows[slot ?? -1] ?? [], row ?? []].flat()),
  );
  const hasStaleRead = overlapping.some((other) => conflicts(reads, other.rows, heaps));
  return { reads, rows, hasStaleRead, hasOverlapped: overlapping.length > 0 };
}

const conflicts = (reads: ByTable, rows: ByTable, heaps: Heaps): boolean =>
  Object.entries(reads).some(([name, filters]) =>
    filters.some((where) => rows[name]?.some(compileFilter(where, uniqueKeysOf(heaps[name]!)))),
  );

/** Whether a commit would complete two consecutive conflicts, of which the second leads to the transaction that committed first. */
export function mustFail(
  own: ReadWriteSets,
  overlapping: readonly ReadWriteSets[],
  heaps: Heaps,
): boolean {
  return overlapping.some(
    (writer, index) =>
      conflicts(own.reads, writer.rows, heaps) &&
      (writer.hasStaleRead ||
        overlapping.slice(index).some((reader) => conflicts(reader.reads, own.rows, heaps))),
  );
}

/**
 * Whether PostgreSQL may fail a transaction now. It does so only after an overlapping one has committed, so a retry can succeed.
 * @param next the table that the current statement reads, if any, and whether the statement writes
 */
export function mayFail(
  { tables, overlapping }: Transaction,
  next: { readonly reads: string | undefined; readonly writes: boolean },
): boolean {
  const accesses = Object.entries(tables);
  const hasWritten = next.writes || accesses.some(([, { writes }]) => writes.length > 0);
  const read = accesses.filter(([name, { reads }]) => name === next.reads || reads.length > 0);
  return overlapping.some(
    ({ rows, hasOverlapped }) =>
      (hasWritten || hasOverlapped) && read.some(([name]) => rows[name]?.length),
  );
}
