/** The replies that a process may give in an earlier round than their request is sent in, as in a pre-vote. */

import { getOrCreate } from '../../../language/collections.ts';
import type { GraphStep } from '../local-graph.ts';
import type { SymmetryGroup } from '../symmetry-group.ts';
import { imageOf, messageAtom } from './atoms.ts';
import type { Cell } from './cell.ts';

export class EarlyReplies {
  readonly #group: SymmetryGroup;
  /** For the atom of each request, the atoms of its early replies. */
  readonly #replies = new Map<number, Set<number>>();

  constructor(group: SymmetryGroup) {
    this.#group = group;
  }

  /** Adds the replies of an early step. The proof visits only one cell of each orbit, so this adds their images too. */
  add({ message, effect }: GraphStep): void {
    for (const permutation of this.#group.elements.keys()) {
      const image = (id: number) => imageOf(this.#group, messageAtom(id), permutation);
      const replies = getOrCreate(this.#replies, image(message), () => new Set());
      for (const reply of effect.sends) replies.add(image(reply));
    }
  }

  /** Assumes the early replies to every request in a cell, and returns their number. */
  assumeIn(cell: Cell): number {
    let count = 0;
    for (const [position, atom] of cell.atoms.entries())
      for (const reply of this.#replies.get(atom) ?? []) {
        cell.assume(reply, position);
        count++;
      }
    return count;
  }
}
