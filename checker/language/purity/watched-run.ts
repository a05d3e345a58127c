/**
 * Each purity test includes a watched run, in which the checker observes how a function uses its input. Some mistakes fail silently, such as
 * a write whose exception is caught. After one of them the function runs again with the mistake corrected, and it is rejected only if that
 * changes its result.
 */

import { DynamicVariable } from '../dynamic-variable.ts';
import { ignoringErrors, type SilentMistake } from '../errors.ts';
import { callerLocation } from '../findings/stack.ts';

interface WatchedRun {
  /** The first mistake with each id. Those with the same id are corrected together. */
  readonly mistakes: Map<string, SilentMistake>;
  /** The ids of the mistakes to correct. Undefined in a test's first watched run, which only tells whether there are any. */
  readonly corrected: readonly string[] | undefined;
  /** The number of calls of `guess` so far. */
  guesses: number;
}

export const watchedRun = new DynamicVariable<WatchedRun | undefined>(undefined);

/** Whether the running function must get what it intended, instead of the effect of the mistake with this id. */
export const isCorrected = (id: string): boolean =>
  watchedRun.value?.corrected?.includes(id) === true;

/**
 * Records a mistake of the running function, if its run is watched.
 * @param locate by default, the mistake is in the innermost call of the user's code
 * @returns whether the mistake is corrected
 */
export function noteMistake(
  id: string,
  description: string,
  locate?: SilentMistake['locate'],
): boolean {
  const run = watchedRun.value;
  if (run?.mistakes.has(id) === false)
    run.mistakes.set(id, { description, locate: locate ?? callerLocation() });
  return isCorrected(id);
}

/** Replaces a boolean that the function failed to compute. Each call counts as a mistake of its own, so that both values are tried. */
export function guess(description: string): boolean {
  const run = watchedRun.value;
  return run !== undefined && noteMistake(`guess ${run.guesses++}`, description);
}

/** The result and its key are undefined if the function throws. */
export function runWatched<Result>(
  run: () => Result,
  keyOf: (result: Result) => string,
  corrected?: readonly string[],
) {
  const watched: WatchedRun = { mistakes: new Map(), corrected, guesses: 0 };
  const outcome = ignoringErrors(() => {
    const result = watchedRun.with(watched, run);
    return { result, key: keyOf(result) };
  });
  return { mistakes: watched.mistakes, result: outcome?.result, key: outcome?.key };
}

/** Enough for every combination of eight mistakes. */
const MAX_CORRECTED_RUNS = 256;

/**
 * Corrects each combination of a function's mistakes, because one may hide the effect of another. The search is depth-first, so it tries
 * correcting all of them early.
 * @returns the first mistake whose correction changes the result, with the new result unless the function then throws
 */
export function findHarmfulMistake<Result>(run: () => Result, keyOf: (result: Result) => string) {
  const original = runWatched(run, keyOf, []);
  let runs = 0;
  function search(
    { mistakes }: typeof original,
    corrected: readonly string[],
    decided: Set<string>,
  ): { mistake: SilentMistake; result: Result | undefined } | undefined {
    for (const [id, mistake] of mistakes) {
      if (decided.has(id) || ++runs > MAX_CORRECTED_RUNS) continue;
      decided.add(id);
      const ids = [...corrected, id];
      const outcome = runWatched(run, keyOf, ids);
      if (outcome.key !== original.key) return { mistake, result: outcome.result };
      const found = search(outcome, ids, new Set(decided));
      if (found) return found;
    }
    return undefined;
  }
  return search(original, [], new Set());
}
