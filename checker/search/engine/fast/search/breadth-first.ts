import { MOST_EXPANDED } from './expander.ts';
import type { Search } from './search.ts';

/** The fewest states that are expanded between two checks of the clock. The number is small while states are few, in case the model is slow. */
const MIN_SLICE = 16;

/** Bounds for the number of states in a round, at whose end new states are checked. */
const MIN_ROUND = 2 ** 9;
const MAX_ROUND = 2 ** 17;

/** What a search on disk does besides. */
interface Disk {
  /** Begins the search, or goes on with it: from the state number `at` on, in a level that ends before number `end`. */
  start(): Generator<void, { readonly at: number; readonly end: number }, void>;
  /** Ends a round, with `checkNewStates`. @param at the number of the next state */
  endRound(at: number, end: number): Generator<void, void, void>;
}

/** Breadth-first search: the first violation found has a shortest trace. The order in which states were found is the queue. */
export function* breadthFirst(search: Search, disk?: Disk): Generator<void, void, void> {
  const { goal } = search;
  if (disk === undefined) search.start();
  let { at, end } = disk ? yield* disk.start() : { at: 0, end: search.size };
  while (at < search.size && !search.isOver) {
    if (search.depth === goal.mostDepth) {
      search.stop('depth');
      return;
    }
    yield* level(search, at, end, disk);
    at = end;
    end = search.size;
    if (end > at) search.enterLevel(end - at);
  }
}

/** Expands the states of one level, in rounds whose sizes depend on nothing but the number of states. */
function* level(
  search: Search,
  from: number,
  end: number,
  disk: Disk | undefined,
): Generator<void, void, void> {
  for (let at = from; at < end && !search.isOver; ) {
    const to = Math.min(end, at + Math.min(MAX_ROUND, Math.max(MIN_ROUND, search.size >>> 4)));
    const size = Math.min(MOST_EXPANDED, Math.max(MIN_SLICE, search.size >>> 6));
    for (; at < to && !search.isAborted; at += size) {
      search.expand(at, Math.min(to, at + size));
      search.frontier = search.size - Math.min(to, at + size);
      yield;
    }
    at = Math.min(at, to);
    yield* disk?.endRound(at, end) ?? search.checkNewStates();
  }
}
