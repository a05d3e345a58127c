import { type GrowingInts, growingInts, widen } from './growing-ints.ts';
import * as pairTables from './pair-table.ts';

// Called once for each transition: local constants are faster to read than imports.
const { findPair, pairTable, setPair } = pairTables;

/** Interns pairs of ids as ids from 0 up, and back. */
export interface PairInterner {
  /** The id of each pair. */
  readonly numbers: pairTables.PairTable;
  /** The two ids of each pair, by the pair's id. */
  readonly pairs: GrowingInts;
}

export const pairInterner = (): PairInterner => ({
  numbers: pairTable(),
  pairs: growingInts(1 << 5),
});

/** The id of a pair, a new one if it has none. */
export function internPair(
  { numbers, pairs }: PairInterner,
  first: number,
  second: number,
): number {
  const known = findPair(numbers, first, second);
  if (known >= 0) return known;
  const id = numbers.size;
  setPair(numbers, first, second, id);
  widen(pairs, 2 * id + 2);
  pairs.data[2 * id] = first;
  pairs.data[2 * id + 1] = second;
  return id;
}

/** The first of the two ids that were interned as `id`. */
export const firstOf = ({ pairs }: PairInterner, id: number): number => pairs.data[2 * id]!;

export const secondOf = ({ pairs }: PairInterner, id: number): number => pairs.data[2 * id + 1]!;

export const countOfPairs = ({ numbers }: PairInterner): number => numbers.size;
