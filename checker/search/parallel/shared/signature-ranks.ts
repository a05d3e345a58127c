/**
 * Numbers the signatures of symmetry reduction in the order in which any thread first meets them. Sorting by their hashes would be correct
 * too, but in this order a step mostly leads from one representative to another, which memoisation needs.
 */

import { sharedInts } from './memory.ts';

/** Signatures that share a cell only cause a tie, which is broken exactly. */
const CELLS = 2 ** 22;

/** The cells are followed by the latest rank. */
export const signatureRanksMemory = (): Int32Array => sharedInts(CELLS + 1);

export function rankOf(ranks: Int32Array, hash: number): number {
  const cell = hash & (CELLS - 1);
  const known = Atomics.load(ranks, cell);
  if (known !== 0) return known;
  const rank = Atomics.add(ranks, CELLS, 1) + 1;
  return Atomics.compareExchange(ranks, cell, 0, rank) || rank;
}
