/**
 * Each purity test includes a watched run, in which the checker observes how a function uses its input. Some mistakes fail silently, such as
 * a write whose exception is caught. After one of them the function runs again with the mistake corrected, and it is rejected only if that
 * changes its result.
 */

import { DynamicVariable } from '../dynamic-variable.ts';
import { ignoringErrors, type SilentMistake } from '../errors.ts';
import { callerLocation } from '../findings/stack.ts';

/** A test's first watched run is `detecting` mistakes. If it finds any, further runs are `correcting` some of them. */
type WatchMode = 'unwatched' | 'detecting' | 'correcting';

interface WatchedRun {
  readonly mode: WatchMode;
  /** The first mistake with each id. Those with the same id are corrected together. */
  readonly mistakes: Map<string, SilentMistake>;
  /** The ids of the mistakes to correct. */
  readonly corrected: readonly string[];
  /** The number of calls of `guess` so far. */
  guesses: number;
}

const newRun = (mode: WatchMode, corrected: readonly string[] = []): WatchedRun => ({
  mode,
  mistakes: new Map(),
  corrected,
  guesses: 0,
});

const UNWATCHED = newRun('unwatched');
const currentRun = new DynamicVariable(UNWATCHED);

/** The mode in which the running function was called. */
export const watchMode = (): WatchMode => currentRun.value.mode;

export const isWatched = (): boolean => currentRun.value !== UNWATCHED;

/** Runs the checker's own work inside a watched run, so that it does not count as the function's. */
export const withoutWatching = <Result>(run: () => Result): Result =>
  currentRun.with(UNWATCHED, run);

/** Whether the running function must get what it intended, instead of the effect of the mistake with this id. */
export const isCorrected = (id: string): boolean => currentRun.value.corrected.includes(id);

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
  const { mistakes } = currentRun.value;
  if (isWatched() && !mistakes.has(id))
    mistakes.set(id, { description, locate: locate ?? callerLocation() });
  return isCorrected(id);
}

/** Replaces a boolean that the function failed to compute. Each call counts as a mistake of its own, so that both values are tried. */
export const guess = (description: string): boolean =>
  isWatched() && noteMistake(`guess ${currentRun.value.guesses++}`, description);

/** The result and its key are undefined if the function throws. */
export function runWatched<Result>(
  run: () => Result,
  keyOf: (result: Result) => string,
  watched = newRun('detecting'),
) {
  const outcome = ignoringErrors(() => {
    const result = currentRun.with(watched, run);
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
  const original = runWatched(run, keyOf, newRun('correcting'));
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
      const outcome = runWatched(run, keyOf, newRun('correcting', ids));
      if (outcome.key !== original.key) return { mistake, result: outcome.result };
      const found = search(outcome, ids, new Set(decided));
      if (found) return found;
    }
    return undefined;
  }
  return search(original, [], new Set());
}
