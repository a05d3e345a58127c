import type { GrowingInts } from './growing-ints.ts';
import { internCounter } from './intern-counter.ts';

const INITIAL_CAPACITY = 1 << 5;

/**
 * A hash map from pairs of non-negative ids to ids, with open addressing. The engine's memo tables use it because it allocates nothing for
 * a look-up. A row is (first, second, result, unused): the padding keeps it within one cache line.
 */
export interface PairTable {
  size: number;
  readonly rows: GrowingInts;
}

export const pairTable = (): PairTable => ({
  size: 0,
  rows: { data: emptyRows(INITIAL_CAPACITY) },
});

/** Returns -1 if the pair is absent. */
export function findPair(
  { rows: { data: rows } }: PairTable,
  first: number,
  second: number,
): number {
  const mask = (rows.length >> 2) - 1;
  for (let slot = mix(first, second) & mask; ; slot = (slot + 1) & mask) {
    const index = slot << 2;
    const key = rows[index]!;
    if (key === first && rows[index + 1] === second) return rows[index + 2]!;
    if (key < 0) return -1;
  }
}

/** The pair must not be in the table yet. */
export function setPair(table: PairTable, first: number, second: number, result: number): void {
  // Keep the load factor at or below one half.
  if (8 * table.size >= table.rows.data.length) grow(table.rows);
  put(table.rows.data, first, second, result);
  table.size++;
  internCounter.count++;
}

function put(rows: Int32Array, first: number, second: number, result: number): void {
  const mask = (rows.length >> 2) - 1;
  let slot = mix(first, second) & mask;
  while (rows[slot << 2]! >= 0) slot = (slot + 1) & mask;
  const index = slot << 2;
  rows[index] = first;
  rows[index + 1] = second;
  rows[index + 2] = result;
}

function grow(rows: GrowingInts): void {
  const old = rows.data;
  rows.data = emptyRows(old.length / 2);
  for (let index = 0; index < old.length; index += 4)
    if (old[index]! >= 0) put(rows.data, old[index]!, old[index + 1]!, old[index + 2]!);
}

const emptyRows = (capacity: number): Int32Array => new Int32Array(4 * capacity).fill(-1);

/**
 * Leaves the low bits of the second id unhashed, so that consecutive ids land in adjacent rows and share a cache miss. More such bits would
 * create long probe sequences.
 */
function mix(first: number, second: number): number {
  const hash = Math.imul(first + 1, 0x9e3779b1) + Math.imul(second >>> 4, 0x85ebca6b);
  return (hash ^ (hash >>> 15)) + (second & 15);
}
