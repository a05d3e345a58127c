/**
 * The purity test. A model function is called again on clones of its input, which are equal but consist of other objects and iterate in
 * other orders. A different result shows that it depends on identity, on iteration order or on hidden state.
 */

import type { Impurity, SilentMistake } from '../errors.ts';
import { keepOrder } from '../values/map-children.ts';
import { CloneCache, Cloner, permute } from './clones.ts';
import { isCheckingLookups } from './lookups.ts';
import { type TreeCopies, treeCopies } from './structured-clone.ts';
import { findHarmfulMistake, runWatched } from './watched-run.ts';

/** The first calls of a function also try other permutations. */
export const FULLY_CHECKED_CALLS = 64;
/** The number of permutations of four items. */
const PERMUTATIONS = 24;
/** The maximum number of equal constants that are tried in turn. */
const MAX_CONSTANTS = 8;

/** A result that differs from that for the original input, and why. */
interface Mismatch<Result> {
  readonly another: Result;
  readonly impurity: Impurity | SilentMistake;
}

/**
 * Calls a function again on clones of its input, and on clones with constants if any equal a part of the input.
 * @param result its result for the original input
 * @param call the number of earlier calls, or only of those with such a result
 * @param run calls the function on clones, or without a cloner on the original input
 * @returns the first mismatch; undefined if all results are equal
 * @throws ModelError if the function looks for a new object by identity
 */
export function findImpurity<Result>(
  result: Result,
  call: number,
  keyOf: (result: Result) => string,
  run: (cloner?: Cloner) => Result,
  cache: CloneCache,
): Mismatch<Result> | undefined {
  const key = keyOf(result);
  const differs = (other: Result) => keyOf(other) !== key;
  const copies: TreeCopies = { isUsed: false };
  const runOn = (cloner: Cloner) => treeCopies.with(copies, () => run(cloner));
  const compare = (cloner: Cloner): Mismatch<Result> | undefined => {
    const another = isCheckingLookups.with(true, () => runOn(cloner));
    if (!differs(another)) return undefined;
    // A function may rely on copying one part of its input twice. A new `Cloner` shares nothing else.
    if (copies.isUsed && !differs(run(cloner)) && !differs(run(new Cloner()))) return undefined;
    if (differs(run()) || differs(run())) return { another, impurity: 'hidden state' };
    const dependsOnIdentity =
      cloner.order === keepOrder ||
      [new Cloner(), new CloneCache(undefined, keepOrder)].map(runOn).some(differs);
    if (!dependsOnIdentity) return { another, impurity: 'order' };
    return { another, impurity: copies.isUsed ? 'identity in a copy' : 'identity' };
  };
  let watched: ReturnType<typeof runWatched> | undefined;
  for (const cloner of clonersFor(call, cache)) {
    // One run with shared parts is watched. Its proxies can alter a result, so a difference counts only if it remains without them.
    // They would also hide the identity of a constant.
    if (watched === undefined && cloner instanceof CloneCache && !cloner.hasConstants) {
      watched = runWatched(() => runOn(cloner), keyOf);
      if (watched.key === key) continue;
    }
    const mismatch = compare(cloner);
    if (mismatch) return mismatch;
  }
  if (!watched?.mistakes.size) return undefined;
  // In these clones, a write changes only one part.
  const harmful = findHarmfulMistake(() => runOn(cache.unshared), keyOf);
  return harmful && { another: harmful.result ?? result, impurity: harmful.mistake };
}

function* clonersFor(call: number, cache: CloneCache): Generator<Cloner> {
  const { unshared } = cache;
  yield unshared;
  // The reverse and all rotations: any member may come first, and any two in either order.
  const { maxCollectionSize: size, constants } = unshared;
  if (size > 2) for (let offset = 1; offset < size; offset++) yield cache.rotated(offset);
  const choices = Math.min(constants, MAX_CONSTANTS);
  for (let choice = 0; choice < choices; choice++) yield cache.withConstants(choice);
  // Two parts may be equal only in the state that has the bug, so every test needs a cloner that shares them, as a rotation does.
  if (call < FULLY_CHECKED_CALLS || size <= 2) yield cache;
  if (call >= FULLY_CHECKED_CALLS) return;
  // A cache returns the same clone for a value that the input contains twice, such as a part that a step leaves unchanged.
  yield new Cloner((items) => permute(items, call % PERMUTATIONS));
  const orders = size > 3 ? PERMUTATIONS : 1;
  for (let other = 1; other < orders; other++) yield cache.permuted((call + other) % PERMUTATIONS);
}
