/**
 * Shortens a counterexample so that a person can read it: removes steps, searches for shortcuts, and tries random changes, as long as the
 * trace still reaches its goal.
 */

import { randomNumbers } from '../../../../language/values/random-numbers.ts';
import type { BestWalk } from './best-walk.ts';
import { moveOf, type ReplayableStep } from './moves.ts';
import { searchNearby } from './search-nearby.ts';

/**
 * The extra effort (a deterministic count of work) for each step of the original trace. It suffices to retrace a long trace a few times.
 */
const EFFORT_PER_STEP = 100;

/** The share of the effort that goes to the search near the trace. */
const NEARBY_SHARE = 0.2;

/**
 * Shortens a trace within an effort, as `LazyGraph` counts it. Removing steps gains the most. The search near the trace finds a shortest
 * one in a small model, and random changes help with large ones.
 * @param mayBeLong whether a long trace gets more effort
 */
export function shorten(best: BestWalk, effort: number, mayBeLong: boolean): void {
  best.setBudget(effort + (mayBeLong ? EFFORT_PER_STEP * best.steps.length : 0));
  removeChunks(best);
  best.setBudget(Math.min(effort, best.effortLeft));
  removeSteps(best);
  const left = best.effortLeft;
  best.setBudget(NEARBY_SHARE * left);
  if (searchNearby(best)) return;
  best.setBudget((1 - NEARBY_SHARE) * left);
  perturb(best);
}

/** Delta debugging: tries to remove each half, then each quarter, and so on. */
function removeChunks(best: BestWalk): void {
  for (let size = best.steps.length >> 1; size > 1; size >>= 1)
    for (let first = 0; first + size < best.steps.length && best.effortLeft > 0; )
      if (!best.tryWithout(first, size)) first += size;
}

/** Removes single steps until none can be removed. */
function removeSteps(best: BestWalk): void {
  for (let length = Infinity; best.steps.length < length; ) {
    length = best.steps.length;
    for (let index = length - 2; index >= 0 && best.effortLeft > 0; index--)
      best.tryWithout(index, 1);
  }
}

/** Changes the trace at random without making it longer. In the changed trace, other steps may have become redundant. */
function perturb(best: BestWalk): void {
  const random = randomNumbers(1);
  removeSteps(best);
  while (best.effortLeft > 0 && best.steps.length > 1) {
    const { length } = best.steps;
    const index = random(length);
    if (!best.tryPlan(index, mutatePlan(best, index, random))) continue;
    for (const removed of [index + 1, index, random(length)]) best.tryWithout(removed, 1);
    if (best.steps.length < length) removeSteps(best);
  }
}

/** The steps from a position on, with a random change there: a step is replaced, inserted, advanced, delayed, or removed with another. */
function mutatePlan(
  best: BestWalk,
  index: number,
  random: (limit: number) => number,
): readonly ReplayableStep[] {
  const rest = best.steps.slice(index + 1);
  const own = best.steps[index]!;
  const { steps } = best.graph.expand(own.before);
  const alternative = moveOf(own.before, steps[random(steps.length)] ?? own);
  const later = random(rest.length + 1);
  const without = rest.toSpliced(later, 1);
  const plans = [
    [alternative, ...rest],
    [alternative, own, ...rest],
    [...rest.slice(later, later + 1), own, ...without],
    rest.toSpliced(later, 0, own),
    without,
  ];
  return plans[random(plans.length)]!;
}
