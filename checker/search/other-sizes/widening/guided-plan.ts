/**
 * The guided part of `check --for`. It decides which settings get the next round of guided search, and tracks the progress for `--keep`.
 */

import type { ParameterValues } from '../../../language/model/parameters.ts';
import type { CheckResult } from '../../engine/result.ts';
import { combineRounds } from '../../guided/combine-rounds.ts';
import type { PlannedOutcome, PlannedSearch } from './planned-search.ts';
import type { RankedSettings } from './ranked-settings.ts';
import { parametersKey } from './summaries.ts';

/** The time for which guided search stays with one configuration, in seconds. A deep bug typically takes 10 to 30. */
const SLICE_SECONDS = 40;

/** The time charged for a round that is still running, in seconds. */
const TYPICAL_ROUND_SECONDS = 10;

/**
 * A configuration is abandoned when its first round has run out of memory this often. An earlier search's memory may not be free at once.
 */
const MEMORY_ATTEMPTS = 3;

/** The guided search of one configuration so far, including that of earlier runs with the same `--keep` file. */
export interface GuidedProgress {
  readonly parameters: ParameterValues;
  /** The seed and the number of the next round. */
  readonly seed: number;
  readonly round: number;
  /** Totals over all rounds. A state counts each time that it was visited. */
  readonly rounds: number;
  readonly states: number;
  readonly seconds: number;
  /** Whether a round visited every state. */
  readonly isComplete: boolean;
  /** Whether that round was blocked by the bound on messages in flight. */
  readonly isBlocked?: true;
  /** The round that found a violation. The next run begins with it. */
  readonly violatedIn?: PlannedRound['guided'] | undefined;
}

type PlannedRound = PlannedSearch & Required<Pick<PlannedSearch, 'guided'>>;

/** What is known about the guided search of one configuration. */
interface GuidedSearch {
  progress: GuidedProgress;
  /** The combined result of the rounds of this run. */
  result?: CheckResult;
  /** How often its first round has run out of memory. */
  failures: number;
  /** Whether further rounds would be pointless. */
  isExhausted: boolean;
  /** The round in which an earlier run found a violation, until it has been repeated. */
  recheck: GuidedProgress['violatedIn'];
}

const resume = (progress: GuidedProgress): GuidedSearch => ({
  progress,
  failures: 0,
  isExhausted: progress.isComplete,
  recheck: progress.violatedIn,
});

/** Distributes the rounds of guided search among the configurations, and records their results. */
export class GuidedPlan {
  readonly #ranked: readonly RankedSettings[];
  readonly #seed: number;
  readonly #isSubsumed: (parameters: ParameterValues) => boolean;
  readonly #searches = new Map<string, GuidedSearch>();
  readonly #running = new Set<PlannedRound>();
  #seconds = 0;

  /**
   * @param saved the progress of earlier runs
   * @param isSubsumed whether an exhaustive search has visited every state of a configuration
   */
  constructor(
    ranked: readonly RankedSettings[],
    saved: readonly GuidedProgress[],
    seed: number,
    isSubsumed: (parameters: ParameterValues) => boolean,
  ) {
    this.#ranked = ranked;
    this.#seed = seed;
    this.#isSubsumed = isSubsumed;
    for (const progress of saved)
      this.#searches.set(parametersKey(progress.parameters), resume(progress));
  }

  /** The time that the finished rounds of this run took, plus an estimate for the running ones. */
  get seconds(): number {
    return this.#seconds + TYPICAL_ROUND_SECONDS * this.#running.size;
  }

  get running(): number {
    return this.#running.size;
  }

  get hasWork(): boolean {
    return this.#candidates().length > 0;
  }

  /** Whether the next round is one that found a violation in an earlier run. */
  get hasRecheck(): boolean {
    return this.#nextRecheck() !== undefined;
  }

  /** The progress of all configurations, including those that only earlier runs have searched. */
  get progress(): readonly GuidedProgress[] {
    return Array.from(this.#searches.values(), ({ progress }) => progress);
  }

  /** The configurations that were searched, except those that an exhaustive search has since subsumed. */
  get searched(): readonly (RankedSettings & GuidedProgress)[] {
    return this.#ranked
      .map((settings) => ({ ...this.#searchOf(settings).progress, ...settings }))
      .filter(({ rounds, parameters }) => rounds > 0 && !this.#isSubsumed(parameters));
  }

  /** Chooses the next round, which then counts as running. Returns undefined if no configuration is left. */
  start(seconds: number): PlannedRound | undefined {
    const settings =
      this.#nextRecheck() ??
      this.#candidates().sort((left, right) => this.#compare(left, right))[0];
    if (settings === undefined) return undefined;
    const search = this.#searchOf(settings);
    this.#searches.set(parametersKey(settings.parameters), search);
    const { seed, round } = search.progress;
    const next = { ...settings, seconds, guided: search.recheck ?? { seed, round } };
    if (search.recheck) search.recheck = undefined;
    else search.progress = { ...search.progress, round: round + 1 };
    this.#running.add(next);
    return next;
  }

  /** @returns the combined result of this run's rounds in the same configuration; undefined if none has had a result */
  record(round: PlannedRound, { result }: PlannedOutcome): CheckResult | undefined {
    this.#running.delete(round);
    const search = this.#searchOf(round);
    // Within a depth limit, too, the states can run out.
    search.isExhausted ||= result === undefined || result.complete || result.stopped === 'depth';
    if (result === undefined) return search.result;
    if (isOutOfMemory(result) && round.guided.round === 0) search.failures++;
    search.isExhausted ||= search.failures >= MEMORY_ATTEMPTS;
    search.progress = progressAfter(search.progress, round, result);
    search.result = combineRounds([search.result ?? [], result].flat());
    this.#seconds += result.seconds;
    return search.result;
  }

  #searchOf({ parameters }: Pick<RankedSettings, 'parameters'>): GuidedSearch {
    const search = this.#searches.get(parametersKey(parameters));
    return search ?? resume(initialProgress(parameters, this.#seed));
  }

  #candidates(): RankedSettings[] {
    return this.#ranked.filter(
      (settings) => !this.#searchOf(settings).isExhausted && !this.#isSubsumed(settings.parameters),
    );
  }

  #nextRecheck(): RankedSettings | undefined {
    return this.#ranked.find((settings) => this.#searchOf(settings).recheck);
  }

  /** A configuration of rank n gets every nth time slice that one of rank 1 gets. Ties go to the one with fewer slices. */
  #compare(left: RankedSettings, right: RankedSettings): number {
    const slice = (settings: RankedSettings) =>
      1 + Math.floor(this.#searchOf(settings).progress.seconds / SLICE_SECONDS);
    return slice(left) * left.rank - slice(right) * right.rank || slice(left) - slice(right);
  }
}

const isOutOfMemory = ({ stopped }: CheckResult): boolean =>
  stopped === 'memory' || stopped === 'workers ended';

function progressAfter(
  before: GuidedProgress,
  { guided }: PlannedRound,
  result: CheckResult,
): GuidedProgress {
  const isViolated = result.outcome === 'violated';
  const wasCutOff = result.stopped === 'time' || result.stopped === 'interrupted';
  const isCleared = guided === before.violatedIn && !wasCutOff;
  const startsOver = isOutOfMemory(result) && guided.seed === before.seed;
  return {
    ...before,
    // Later rounds would be larger still, so the small ones are repeated with another seed.
    ...(startsOver && { seed: nextSeed(guided.seed), round: 0 }),
    rounds: before.rounds + 1,
    states: before.states + result.states,
    seconds: before.seconds + result.seconds,
    isComplete: before.isComplete || (result.complete && !isViolated),
    ...((before.isBlocked || result.blocked) && { isBlocked: true }),
    violatedIn: isViolated ? guided : isCleared ? undefined : before.violatedIn,
  };
}

export const initialProgress = (parameters: ParameterValues, seed: number): GuidedProgress => ({
  parameters,
  seed,
  round: 0,
  rounds: 0,
  states: 0,
  seconds: 0,
  isComplete: false,
});

export const nextSeed = (seed: number): number => (seed + 1) % 2 ** 32;
