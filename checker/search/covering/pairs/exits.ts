/** Computes the pairs that steps carry from a saturated cell into another one. */

import { getOrCreate } from '../../../language/collections.ts';
import type { GraphStep } from '../local-graph.ts';
import { atomsAfter } from './atoms.ts';
import { type Cell, lowestIn } from './cell.ts';
import type { PlacedStep } from './saturation.ts';

/** Some atoms, and for each the indices of those that it is paired with. A pair is listed in one direction at least. */
export interface PairList {
  readonly atoms: readonly number[];
  readonly partners: readonly (readonly number[])[];
}

/** The pairs after any of some steps: those within a step's frame, and those of its new atoms with the frame and with each other. */
export function pairsAfter(source: Cell, steps: readonly PlacedStep[]): PairList {
  const { words, frame } = source;
  const kept = new Int32Array(source.atoms.length * words);
  /** For the steps that add the same atoms, the union of their frames. */
  const results = new Map<string, { step: GraphStep; union: Int32Array }>();
  for (const { step, process, node, message } of steps) {
    source.fillFrame(process, node, message);
    keepPairsInFrame(source, kept);
    const create = () => ({ step, union: new Int32Array(words) });
    const { union } = getOrCreate(results, `${step.to} ${step.effect.id}`, create);
    for (let word = 0; word < words; word++) union[word]! |= frame[word]!;
  }
  const positions = [...source.atoms.keys()].filter(
    (position) => (kept[position * words + (position >> 5)]! & (1 << position)) !== 0,
  );
  const indices = new Int32Array(source.atoms.length);
  for (const [index, position] of positions.entries()) indices[position] = index;
  const indicesIn = (matrix: Int32Array, row: number) => {
    const members: number[] = [];
    for (let word = 0; word < words; word++)
      for (let rest = matrix[row * words + word]!; rest; rest &= rest - 1)
        members.push(indices[lowestIn(word, rest)]!);
    return members;
  };
  const atoms = positions.map((position) => source.atoms[position]!);
  const partners = positions.map((position) => indicesIn(kept, position));
  for (const { step, union } of results.values()) {
    const others = indicesIn(union, 0);
    for (const atom of atomsAfter(step)) {
      others.push(atoms.push(atom) - 1);
      partners.push(others);
    }
  }
  return { atoms, partners };
}

/** Copies the pairs within a cell's frame to the lower triangle of a matrix. */
function keepPairsInFrame({ bits, words, frame }: Cell, kept: Int32Array): void {
  for (let word = 0; word < words; word++)
    for (let rest = frame[word]!; rest; rest &= rest - 1) {
      const row = lowestIn(word, rest) * words;
      for (let other = 0; other <= word; other++)
        kept[row + other]! |= bits[row + other]! & frame[other]!;
    }
}
