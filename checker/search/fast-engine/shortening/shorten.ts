/**
 * Shortens a counterexample so that a person can read it: removes steps, searches for shortcuts, and tries random changes, as long as the
 * trace still reaches its goal.
 */

import { randomNumbers } from '../../../language/values/random-numbers.ts';
import type { BestTrace } from './best-trace.ts';
import { searchNearby } from './search-nearby.ts';
import { type ReplayableStep, withSource } from './step-matcher.ts';

/** The extra work for each step of the original trace. It suffices to retrace a long trace a few times. */
const WORK_PER_STEP = 100;

/** The share of the work that goes to the search near the trace. */
const NEARBY_SHARE = 0.2;

/**
 * Shortens a trace within a budget of work, as `LazyGraph` counts it. Removing steps gains the most. The search near the trace finds a
 * shortest one in a small model, and random changes help with large ones.
 * @param mayBeLong whether a long trace gets more work
 */
export function shorten(trace: BestTrace, work: number, mayBeLong: boolean): void {
  trace.setBudget(work + (mayBeLong ? WORK_PER_STEP * trace.steps.length : 0));
  removeChunks(trace);
  trace.setBudget(Math.min(work, trace.workLeft));
  removeSteps(trace);
  const workLeft = trace.workLeft;
  trace.setBudget(NEARBY_SHARE * workLeft);
  if (searchNearby(trace)) return;
  trace.setBudget((1 - NEARBY_SHARE) * workLeft);
  perturb(trace);
}

/** Delta debugging: tries to remove each half, then each quarter, and so on. */
function removeChunks(trace: BestTrace): void {
  for (let size = trace.steps.length >> 1; size > 1; size >>= 1)
    for (let first = 0; first + size < trace.steps.length && trace.workLeft > 0; )
      if (!trace.tryWithout(first, size)) first += size;
}

/** Removes single steps until none can be removed. */
function removeSteps(trace: BestTrace): void {
  for (let length = Infinity; trace.steps.length < length; ) {
    length = trace.steps.length;
    for (let index = length - 2; index >= 0 && trace.workLeft > 0; index--)
      trace.tryWithout(index, 1);
  }
}

/** Changes the trace at random without making it longer. In the changed trace, other steps may have become redundant. */
function perturb(trace: BestTrace): void {
  const random = randomNumbers(1);
  removeSteps(trace);
  while (trace.workLeft > 0 && trace.steps.length > 1) {
    const { length } = trace.steps;
    const index = random(length);
    if (!trace.trySuffix(index, mutateSuffix(trace, index, random))) continue;
    for (const candidate of [index + 1, index, random(length)]) trace.tryWithout(candidate, 1);
    if (trace.steps.length < length) removeSteps(trace);
  }
}

/** The steps from a position on, with a random change there: a step is replaced, inserted, advanced, delayed, or removed with another. */
function mutateSuffix(
  trace: BestTrace,
  index: number,
  random: (limit: number) => number,
): readonly ReplayableStep[] {
  const rest = trace.steps.slice(index + 1);
  const current = trace.steps[index]!;
  const { steps } = trace.graph.expand(current.before);
  const alternative = withSource(current.before, steps[random(steps.length)] ?? current);
  const position = random(rest.length + 1);
  const remainder = rest.toSpliced(position, 1);
  const suffixes = [
    [alternative, ...rest],
    [alternative, current, ...rest],
    [...rest.slice(position, position + 1), current, ...remainder],
    rest.toSpliced(position, 0, current),
    remainder,
  ];
  return suffixes[random(suffixes.length)]!;
}
