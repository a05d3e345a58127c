/** The row storage of a `FakeTable`, which imitates a PostgreSQL heap: its scan order, and its checks of unique constraints. */

import { uniqueViolation } from './errors.ts';
import type { UniqueKeys } from './filter.ts';
import { columnOf, setHidden, sqlPair } from './values.ts';

/** The storage of a table. */
export interface Heap<Row extends object = object> {
  rows: Row[];
  readonly unique?: readonly (PropertyKey | readonly PropertyKey[])[];
}

/** The hidden field with the indices of the rows in the order of a scan. It is missing if that is the order of `rows`. */
const SCAN_ORDER = '$scanOrder';

/** The rows as PostgreSQL scans them: an updated row moves to the end. In `rows` it keeps its position, on which properties rely. */
export function scan<Row extends object>(heap: Heap<Row>): readonly Row[] {
  const order: readonly number[] | undefined = Reflect.get(heap, SCAN_ORDER);
  if (order === undefined) return heap.rows;
  // A subclass may have added or removed rows directly.
  return [...new Set([...order, ...heap.rows.keys()])].flatMap((index) => heap.rows[index] ?? []);
}

/** @param scanned the same rows in the order of a scan */
export function store<Row extends object>(
  heap: Heap<Row>,
  rows: Row[],
  scanned: readonly Row[],
): void {
  const indices = new Map(rows.map((row, position) => [row, position]));
  const order = scanned.map((row) => indices.get(row));
  heap.rows = rows;
  const isInOrder = order.every((index, position) => index === position);
  setHidden(heap, SCAN_ORDER, isInOrder ? undefined : order);
}

export const uniqueKeysOf = ({ unique = [] }: Heap): UniqueKeys => [
  ['id'],
  ...unique.map((key) => [key].flat().map(String)),
];

/** Whether two rows violate a unique constraint. As in SQL, NULL equals nothing. */
export const collide = (key: readonly string[], a: object, b: object): boolean =>
  key.every((column) => {
    const [one, other] = sqlPair(columnOf(a, column), columnOf(b, column));
    return one !== null && one === other;
  });

/** Observes a statement while transactions are open, when a table holds only the rows that this statement may see. */
export interface Observer {
  /** Locks the rows that the statement has found, and returns those that it may write. */
  lock<Row extends object>(matches: readonly Row[]): readonly Row[];
  /** Learns that a row replaces another, or is new. */
  replace(before: object | undefined, after: object): void;
  /** Checks a unique constraint for a new row, against `others` and the rows that the statement cannot see. */
  checkUnique(key: readonly string[], row: object, others: Iterable<object>): void;
}

export const observers = new WeakMap<object, Observer>();

const UNOBSERVED: Pick<Observer, 'checkUnique'> = {
  checkUnique(key, row, others) {
    for (const other of others) if (collide(key, row, other)) throw uniqueViolation(key);
  },
};

/**
 * Inserts, updates or deletes rows, either all or none.
 * @throws the error of Prisma if a unique constraint is violated, which PostgreSQL checks after each row
 */
export function write<Row extends object>(
  heap: Heap<Row>,
  changes: ReadonlyMap<Row | undefined, Row | undefined>,
): void {
  const observer = observers.get(heap);
  const scanned = new Set(scan(heap));
  for (const [before, after] of changes) {
    if (before !== undefined) scanned.delete(before);
    if (after === undefined) continue;
    observer?.replace(before, after);
    for (const key of uniqueKeysOf(heap))
      if (before === undefined || !collide(key, before, after))
        (observer ?? UNOBSERVED).checkUnique(key, after, scanned);
    scanned.add(after);
  }
  const rows = [...heap.rows, undefined].flatMap(
    (row) => (changes.has(row) ? changes.get(row) : row) ?? [],
  );
  store(heap, rows, [...scanned]);
}
