import type { OpenStates } from '../../strategies.ts';
import { CompactIntList } from './compact-int-list.ts';
import type { Search } from './search.ts';

/** The number of states expanded between two checks of the clock. */
const SLICE = 512;

/** The loop of depth-first and guided search: expands states one at a time, in the order that the frontier chooses. */
export function* expandOneByOne(search: Search, open: OpenStates): Generator<void, void, void> {
  const { goal } = search;
  const depths = new CompactIntList();
  const addNew = (depth: number) => {
    for (; depths.length < search.size; depths.push(depth)) open.push(depths.length);
  };
  let isTruncated = false;
  search.start();
  addNew(0);
  for (let iteration = 0; open.length > 0 && !search.isOver; iteration++) {
    const state = open.pop()!;
    const depth = depths.at(state);
    search.reach(depth);
    if (depth >= goal.maxDepth) {
      isTruncated = true;
      continue;
    }
    const known = search.size;
    search.expand(state, state + 1);
    search.frontier = open.length + search.size - known;
    yield* search.checkNewStates();
    addNew(depth + 1);
    if (iteration % SLICE === 0) yield;
  }
  if (isTruncated && !search.isOver) search.stop('depth');
}
