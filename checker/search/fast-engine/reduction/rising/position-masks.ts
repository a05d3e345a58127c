/**
 * Bit masks of the positions of rising numbers, for the fairness of messages: see `FairnessConstraints`. The families share 30 bits, and
 * high positions share the last bit of their family. That can only make more cycles count as fair, and the replay rejects an unfair one.
 */

import { positionOf } from './gap-folder.ts';

const bitsPerFamily = (families: number): number => Math.max(1, Math.floor(30 / families));

/** The mask of a number's position. */
export function positionMask(number: number, family: number, families: number): number {
  const bits = bitsPerFamily(families);
  return 1 << (family * bits + Math.min(positionOf(number), bits - 1));
}

/** The mask of a number's position and all higher ones. */
export const positionsFrom = (number: number, family: number, families: number): number =>
  2 ** ((family + 1) * bitsPerFamily(families)) - positionMask(number, family, families);
