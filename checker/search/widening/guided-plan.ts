/**
 * The guided part of `check --for`. It decides which settings get the next round of guided search, and tracks the progress for `--keep`.
 */

import type { ParameterValues } from '../../language/model/parameters.ts';
import type { CheckResult } from '../engine/result.ts';
import { combineRounds } from '../guided/combine-rounds.ts';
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
  /** The round that found a violation. The next run begins with it. */
  readonly violatedIn?: PlannedRound['guided'] | undefined;
}

type PlannedRound = PlannedSearch & Required<Pick<PlannedSearch, 'guided'>>;

/** Distributes the rounds of guided search among the configurations, and records their results. */
export class GuidedPlan {
  readonly #ranked: readonly RankedSettings[];
  readonly #seed: number;
  readonly #isSubsumed: (parameters: ParameterValues) => boolean;
  readonly #progress: Map<string, GuidedProgress>;
  readonly #running = new Set<PlannedRound>();
  /** The configurations in which further rounds would be pointless. */
  readonly #abandoned = new Set<string>();
  /** The configurations in which an earlier run found a violation, until that round has been repeated. */
  readonly #rechecks: Set<string>;
  /** How often the first round of each configuration has run out of memory. */
  readonly #failures = new Map<string, number>();
  /** The combined result of the rounds that this run has made in each configuration. */
  readonly #results = new Map<string, CheckResult>();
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
    this.#progress = new Map(
      saved.map((progress) => [parametersKey(progress.parameters), progress]),
    );
    this.#rechecks = new Set(
      saved.flatMap(({ parameters, violatedIn }) => (violatedIn ? parametersKey(parameters) : [])),
    );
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
    return [...this.#progress.values()];
  }

  /** The configurations that were searched, except those that an exhaustive search has since subsumed. */
  get searched(): readonly (RankedSettings & GuidedProgress)[] {
    return this.#ranked
      .map((settings) => ({ ...this.#progressOf(settings), ...settings }))
      .filter(({ rounds, parameters }) => rounds > 0 && !this.#isSubsumed(parameters));
  }

  /** Chooses the next round, which then counts as running. Returns undefined if no configuration is left. */
  start(seconds: number): PlannedRound | undefined {
    const recheck = this.#nextRecheck();
    const settings =
      recheck ?? this.#candidates().toSorted((left, right) => this.#compare(left, right))[0];
    if (settings === undefined) return undefined;
    const key = parametersKey(settings.parameters);
    const progress = this.#progressOf(settings);
    const { seed, round, violatedIn } = progress;
    if (recheck === undefined) this.#progress.set(key, { ...progress, round: round + 1 });
    this.#rechecks.delete(key);
    const next = { ...settings, seconds, guided: (recheck && violatedIn) ?? { seed, round } };
    this.#running.add(next);
    return next;
  }

  record(round: PlannedRound, { summary, result }: PlannedOutcome): void {
    this.#running.delete(round);
    const { guided, parameters } = round;
    const key = parametersKey(parameters);
    const before = this.#progressOf(round);
    const isOutOfMemory = result?.stopped === 'memory' || result?.stopped === 'workers ended';
    const failures = (this.#failures.get(key) ?? 0) + Number(isOutOfMemory && guided.round === 0);
    this.#failures.set(key, failures);
    // Within a depth limit, too, the states can run out.
    const isExhausted = result === undefined || result.complete || result.stopped === 'depth';
    if (isExhausted || failures >= MEMORY_ATTEMPTS) this.#abandoned.add(key);
    if (result === undefined) return;
    this.#seconds += result.seconds;
    this.#results.set(key, addRound(this.#results.get(key), result));
    const wasCutOff = result.stopped === 'time' || result.stopped === 'interrupted';
    const isCleared = guided === before.violatedIn && !wasCutOff;
    this.#progress.set(key, {
      ...before,
      // Later rounds would be larger still, so the small ones are repeated with another seed.
      ...(isOutOfMemory &&
        guided.seed === before.seed && { seed: nextSeed(guided.seed), round: 0 }),
      rounds: before.rounds + 1,
      states: before.states + result.states,
      seconds: before.seconds + result.seconds,
      isComplete: before.isComplete || (result.complete && summary.end !== 'violated'),
      violatedIn: summary.end === 'violated' ? guided : isCleared ? undefined : before.violatedIn,
    });
  }

  /** The combined result of this run's rounds in a configuration; undefined if none has had a result. */
  resultIn({ parameters }: Pick<RankedSettings, 'parameters'>): CheckResult | undefined {
    return this.#results.get(parametersKey(parameters));
  }

  #progressOf({ parameters }: Pick<RankedSettings, 'parameters'>): GuidedProgress {
    return this.#progress.get(parametersKey(parameters)) ?? initialProgress(parameters, this.#seed);
  }

  #candidates(): readonly RankedSettings[] {
    return this.#ranked.filter(
      (settings) =>
        !this.#abandoned.has(parametersKey(settings.parameters)) &&
        !this.#progressOf(settings).isComplete &&
        !this.#isSubsumed(settings.parameters),
    );
  }

  #nextRecheck(): RankedSettings | undefined {
    return this.#ranked.find(({ parameters }) => this.#rechecks.has(parametersKey(parameters)));
  }

  /** A configuration of rank n gets every nth time slice that one of rank 1 gets. Ties go to the one with fewer slices. */
  #compare(left: RankedSettings, right: RankedSettings): number {
    const slice = (settings: RankedSettings) =>
      1 + Math.floor(this.#progressOf(settings).seconds / SLICE_SECONDS);
    return slice(left) * left.rank - slice(right) * right.rank || slice(left) - slice(right);
  }
}

const addRound = (earlier: CheckResult | undefined, result: CheckResult): CheckResult =>
  combineRounds(earlier === undefined ? [result] : [earlier, result]);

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
