import type { SearchedState } from '../../engine.ts';
import { SlotOverflow } from '../kernel/kernel-memory.ts';
import { withoutGuards } from '../memo/call-context.ts';
import { LayoutChange } from '../slots/slots.ts';
import type { Search } from './search.ts';

/**
 * The initial states of a finished search, from which an audit follows the steps in the search's own memo tables.
 * @param hasVisitedSet false for a search on disk, which has only its latest fingerprints in memory
 */
export function searchedStates(search: Search, hasVisitedSet: boolean): readonly SearchedState[] {
  const { compiled, expander } = search;
  const stateOf = (vector: Int32Array): SearchedState => ({
    form: () => compiled.formOf(vector),
    successors: () => ifItFits(() => expander.stepsFrom(vector).map(({ state }) => stateOf(state))),
    wasMissed: () =>
      hasVisitedSet &&
      ifItFits(() => search.visit(compiled.orbits?.representativeOf(vector) ?? vector)) === true,
  });
  return compiled.initial.map(stateOf);
}

/** An unreduced state may have values for which a reduced search has no room. */
function ifItFits<Result>(run: () => Result): Result | undefined {
  try {
    return withoutGuards(run);
  } catch (error) {
    if (error instanceof SlotOverflow || error instanceof LayoutChange) return undefined;
    throw error;
  }
}
