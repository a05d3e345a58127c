import { ensureLength, type GrowingInts, growingInts } from './growing-ints.ts';
import * as pairTables from './pair-table.ts';

// These are called for every transition, and local constants are faster than imported bindings.
const { findPair, pairTable, setPair } = pairTables;

/**
 * Assigns consecutive ids to pairs of ids, so that a compound value, such as a local state with its inbox, is a single integer in a state.
 */
export interface PairInterner {
  /** Maps each pair to its id. */
  readonly ids: pairTables.PairTable;
  /** The two halves of each pair, indexed by its id. */
  readonly pairs: GrowingInts;
}

export const pairInterner = (): PairInterner => ({
  ids: pairTable(),
  pairs: growingInts(1 << 5),
});

/** The id of a pair, a new one if it has none. */
export function internPair({ ids, pairs }: PairInterner, first: number, second: number): number {
  const existingId = findPair(ids, first, second);
  if (existingId >= 0) return existingId;
  const id = ids.size;
  setPair(ids, first, second, id);
  ensureLength(pairs, 2 * id + 2);
  pairs.data[2 * id] = first;
  pairs.data[2 * id + 1] = second;
  return id;
}

export const firstOf = ({ pairs }: PairInterner, id: number): number => pairs.data[2 * id]!;

export const secondOf = ({ pairs }: PairInterner, id: number): number => pairs.data[2 * id + 1]!;
