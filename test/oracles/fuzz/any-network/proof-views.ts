// Reads a finished pair proof in the terms of the unreduced search.

import { idIn } from '../../../../checker/search/covering/pairs/atoms.ts';
import { BackwardSearch } from '../../../../checker/search/covering/pairs/backward-search.ts';
import type { Cell } from '../../../../checker/search/covering/pairs/cell.ts';
import type { CellGraph } from '../../../../checker/search/covering/pairs/cell-graph.ts';
import { Work } from '../../../../checker/search/covering/pairs/work.ts';
import type { CoveringSearch } from '../../../../checker/search/covering/search.ts';

class UnlimitedWork extends Work {
  override get backwardAllowance(): number {
    return Infinity;
  }
}

/** The combinations of nodes that the cells admit and that the backward search confirms. These must be exactly the reachable ones. */
export function confirmedCombinations(
  { graph, group }: CoveringSearch,
  { cells, starts }: CellGraph,
) {
  const work = new UnlimitedWork({ runs: 0 }, Infinity);
  const backward = new BackwardSearch({ graph, group, work }, starts);
  const extend = (cell: Cell, chosen: readonly number[]): (readonly number[])[] =>
    chosen.length === graph.processes
      ? [chosen.map((position) => cell.atoms[position]!)]
      : cell.nodesWith(chosen.length, chosen).flatMap((next) => extend(cell, [...chosen, next]));
  return [...cells.values()].flatMap((cell) =>
    extend(cell, [])
      .filter((atoms) => backward.pathTo(cell, atoms))
      .map((atoms) => ({ history: cell.key.history, product: atoms.map((atom) => [idIn(atom)]) })),
  );
}
