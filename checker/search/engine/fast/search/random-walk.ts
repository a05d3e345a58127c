import { randomNumbers } from '../../../../language/values/random-numbers.ts';
import type { Step } from './expander.ts';
import type { Search } from './search.ts';

/** The number of transitions between two checks of the clock. */
const SLICE = 2048;

/** The maximum length of a walk, unless the depth limit is lower. */
const MAX_LENGTH = 1000;

/** The states that a walk expanded, with all their transitions, and the transitions that it took. */
export interface Walked {
  readonly states: readonly {
    readonly state: Int32Array;
    readonly successors: readonly Step[];
    /** The labels of the pruned transitions. */
    readonly pruned: readonly number[];
  }[];
  readonly steps: readonly Step[];
}

/**
 * Takes random walks from the initial states until a limit is reached or enough is found. The seed determines the walks.
 * @param onWalk receives each walk. Without it, walks are not recorded
 */
export function* randomWalk(
  search: Search,
  seed: number,
  onWalk?: (walked: Walked) => void,
): Generator<void, void, void> {
  const random = randomNumbers(seed);
  search.start();
  const starts = search.size;
  let steps = 0;
  let yieldAt = SLICE;
  while (!search.isOver) {
    const length = walk(search, random(starts), random, onWalk);
    steps += length;
    // Without transitions from the initial states the loop would never yield.
    if (length === 0) break;
    if (steps < yieldAt) continue;
    yieldAt = steps + SLICE;
    yield;
  }
  if (!search.isOver) search.stop('random walks never end');
}

/** Walks from an initial state until no transition is enabled or the walk is long enough, and returns its length. */
function walk(
  search: Search,
  start: number,
  random: (limit: number) => number,
  onWalk?: (walked: Walked) => void,
): number {
  const states: Walked['states'][number][] = [];
  const steps: Step[] = [];
  const { expander, goal } = search;
  const longest = Math.min(goal.maxDepth, MAX_LENGTH);
  search.beginWalk(start);
  let state = search.stateAt(start);
  let length = 0;
  for (; length < longest && !search.isOver; length++) {
    const successors = search.successorsOf(state);
    if (onWalk) states.push({ state, successors, pruned: expander.prunedLabelsAt(0) });
    const chosen = successors[random(successors.length)];
    if (chosen === undefined) break;
    if (onWalk) steps.push(chosen);
    search.walk(state, chosen);
    state = chosen.state;
    search.reach(length + 1);
  }
  if (!search.isOver) onWalk?.({ states, steps });
  return length;
}
