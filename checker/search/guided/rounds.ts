/**
 * `--strategy guided` looks for bugs that are too deep for breadth-first search. This file runs the bounded searches of `portfolio.ts`, one
 * in each round.
 */

import { sumOf } from '../../language/collections.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { purposeOf } from '../engine/purposes.ts';
import {
  type CheckResult,
  RESULT_NOT_NEEDED,
  type SearchOptions,
  type SearchProgress,
  type Stop,
} from '../engine/result.ts';
import { searchFor } from '../engine/search-for.ts';
import type { SearchRunner } from '../engine/search-runner.ts';
import { limitsAfter } from '../limits/stopwatch.ts';
import { violates } from '../results/combined-result.ts';
import { combineRounds } from './combine-rounds.ts';
import { roundAt } from './portfolio.ts';
import { RoundClock } from './round-clock.ts';

/**
 * Runs one round after another, until one finds a violation or visits every state, or a limit is reached. Later rounds that ran at the same
 * time are discarded, so the result does not depend on the concurrency.
 * @param runSearch runs one round
 * @param concurrency the number of rounds that may run at the same time
 */
export async function searchInRounds(
  configuration: Configuration,
  options: SearchOptions,
  runSearch: SearchRunner,
  concurrency = 1,
): Promise<CheckResult> {
  const { limits, onProgress } = options;
  const clock = new RoundClock(limits.seconds);
  const finished = new AbortController();
  const signals = [options.signal ?? [], finished.signal, clock.signal];
  const signal = AbortSignal.any(signals.flat());
  const results: CheckResult[] = [];
  const isLast = (result: CheckResult) =>
    (!options.keepGoing && violates(result, configuration.violates)) || isFinal(result);
  let statesLeft = limits.states ?? Infinity;

  const observe = (result: CheckResult) => {
    clock.observe(result.seconds);
    return result;
  };

  function start(round: number): Promise<CheckResult> | undefined {
    if (round > 0 && (statesLeft <= 0 || clock.secondsLeft <= 0 || signal.aborted))
      return undefined;
    // A round is charged its planned size, so that its share of the state limit is known before the earlier rounds end.
    const plan = roundAt(round, configuration.model);
    const states = Math.min(statesLeft, plan.states);
    if (plan.round?.kind !== 'chains') statesLeft -= states;
    const own: SearchOptions = {
      ...options,
      round: { kind: 'portfolio', index: round },
      limits: { ...limitsAfter(limits, clock.seconds), states },
      onProgress(progress) {
        clock.observe(progress.seconds);
        if (round === results.length) onProgress?.(addProgress(results, progress, clock.seconds));
      },
    };
    const parent = { ...options, signal };
    return searchFor(purposeOf(options), parent, configuration, own, runSearch).then(observe);
  }

  const combined = () => ({ ...combineRounds(results), seconds: clock.seconds });
  try {
    for await (const result of inParallel(start, isLast, concurrency)) {
      results.push(result);
      if (isLast(result)) return combined();
    }
  } finally {
    finished.abort(RESULT_NOT_NEEDED);
  }
  const limit = clock.secondsLeft <= 0 || results.at(-1)?.stopped === 'time' ? 'time' : 'states';
  return { ...combined(), stopped: options.signal?.aborted ? 'interrupted' : limit };
}

/** After a time limit or Ctrl-C, the rounds that have already started may still hold a counterexample. */
const NOT_FINAL: readonly (Stop | undefined)[] = [
  'states',
  'random walks never end',
  'time',
  'interrupted',
];

/** Whether later rounds are pointless. `isUnchecked` means that every state was explored, but the checks after the search were stopped. */
const isFinal = ({ stopped, isUnchecked }: CheckResult): boolean =>
  isUnchecked === true || !NOT_FINAL.includes(stopped);

/**
 * Starts rounds until `start` declines or one of them is the last. They differ greatly in length, so a free processor does not wait for
 * earlier ones.
 * @returns the rounds in order. The list grows whenever one of them ends
 */
function inParallel(
  start: (round: number) => Promise<CheckResult> | undefined,
  isLast: (result: CheckResult) => boolean,
  concurrency: number,
): readonly Promise<CheckResult>[] {
  const rounds: Promise<CheckResult>[] = [];
  let hasLast = false;
  const startNext = (wasLast = false) => {
    hasLast ||= wasLast;
    const round = hasLast ? undefined : start(rounds.length);
    if (round === undefined) return;
    rounds.push(round);
    // A rejection surfaces when the caller awaits this round, unless an earlier round ends the search.
    round.then(
      (result) => startNext(isLast(result)),
      () => startNext(true),
    );
  };
  for (let lane = 0; lane < Math.max(1, concurrency); lane++) startNext();
  return rounds;
}

/** The progress of the earliest running round, together with the finished ones. */
function addProgress(finished: readonly CheckResult[], progress: SearchProgress, seconds: number) {
  const sum = (field: 'states' | 'transitions') =>
    progress[field] + sumOf(finished, (result) => result[field]);
  return { ...progress, states: sum('states'), transitions: sum('transitions'), seconds };
}
