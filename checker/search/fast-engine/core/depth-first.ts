import { expandOneByOne } from './one-by-one.ts';
import type { Search } from './search.ts';

/** Depth-first search: expands the state that was found last, so it gets deep early, but its counterexamples need not be the shortest. */
export function depthFirst(search: Search): Generator<void, void, void> {
  const stack: number[] = [];
  return expandOneByOne(search, stack);
}
