/**
 * The main loop of `check --for` after the declared scopes: it keeps the processors busy with exhaustive and guided searches until the time
 * is up.
 */

import { type CheckResult, RESULT_NOT_NEEDED } from '../../engine/result.ts';
import { violates } from '../../results/combined-result.ts';
import type { SearchContext } from '../trial.ts';
import { chooseNextSearch, type ExhaustiveSearches, type NextSearch } from './exhaustive-plan.ts';
import type { GuidedPlan } from './guided-plan.ts';
import { type PlannedOutcome, runPlannedSearch } from './planned-search.ts';
import type { ExhaustiveSummary } from './summaries.ts';

/** The number of searches that can run at the same time. */
export interface Concurrency {
  readonly max: number;
  /** Returns the number of processors that are available now. Of a queue's workers, only the busy ones are known. */
  available(): number;
}

/** The time budget, and the processors on which it is spent. */
export interface TimeBudget {
  readonly concurrency: Concurrency;
  /** Returns the seconds that are left. */
  secondsLeft(): number;
}

/** The searches to choose from. The scheduler appends the results of exhaustive searches to `exhaustive.searched`. */
interface Plans {
  readonly exhaustive: ExhaustiveSearches & { readonly searched: ExhaustiveSummary[] };
  readonly guided: GuidedPlan;
  /** Called after each search. */
  onResult(outcome: PlannedOutcome): void;
}

/** The share of the time that guided search gets, as long as both kinds of search have work. */
const GUIDED_SHARE = 1 / 2;

/** Exhaustive searches go first for this share of the budget, up to this many seconds, because for a small model they settle everything. */
const HEAD_START = { share: 0.1, seconds: 10 };

/** A round of guided search is not started with less time than this, in seconds. */
const MIN_SECONDS = 1;

/** Divides a time budget between exhaustive searches and rounds of guided search, until one of them finds a violation. */
export class SearchScheduler {
  /** The reasons why the model cannot be checked with some settings. */
  readonly errors = new Set<string>();
  /** The search that violated the expected property or, failing that, the first that violated another. */
  violation: { readonly result: CheckResult; readonly seed: number } | undefined;
  readonly #context: SearchContext;
  readonly #plans: Plans;
  readonly #budget: TimeBudget;
  readonly #expected: string | undefined;
  readonly #total: number;
  readonly #done = new AbortController();
  readonly #timeout: AbortSignal;
  readonly #running = new Set<NextSearch>();
  /** The time that finished exhaustive searches took, plus the limits of the running ones. */
  #exhaustiveSeconds = 0;

  /** @param expected the property that a variant must violate. Other violations do not end the search */
  constructor(context: SearchContext, plans: Plans, budget: TimeBudget, expected?: string) {
    this.#total = budget.secondsLeft();
    this.#timeout = AbortSignal.timeout(Math.ceil(1000 * Math.max(0, this.#total)));
    const signals = [context.options.signal ?? [], this.#done.signal, this.#timeout].flat();
    const options = { ...context.options, signal: AbortSignal.any(signals) };
    this.#context = { ...context, options };
    this.#plans = plans;
    this.#budget = budget;
    this.#expected = expected;
  }

  /** Starts searches until the time is up or nothing is left to search. After a violation, the running searches are abandoned. */
  async run(): Promise<void> {
    const running = new Set<Promise<void>>();
    try {
      while (!this.#hasExpectedViolation) {
        const search = running.size < this.#budget.concurrency.max ? this.#start() : undefined;
        if (search !== undefined) {
          const tracked: Promise<void> = search.then(() => void running.delete(tracked));
          running.add(tracked);
        } else if (running.size === 0) return;
        else await Promise.race(running);
      }
    } finally {
      this.#done.abort(RESULT_NOT_NEEDED);
    }
  }

  get #hasExpectedViolation(): boolean {
    return this.violation !== undefined && violates(this.violation.result, this.#expected);
  }

  /** Starts a search of the kind that is behind its share of the time, or else of the other kind. */
  #start(): Promise<void> | undefined {
    if (this.#context.options.signal?.aborted) return undefined;
    const { guided } = this.#plans;
    const elapsed = this.#total - this.#budget.secondsLeft();
    const isEarly = elapsed < Math.min(HEAD_START.share * this.#total, HEAD_START.seconds);
    const isBehind = guided.seconds < GUIDED_SHARE * (guided.seconds + this.#exhaustiveSeconds);
    return guided.hasRecheck || (isBehind && !isEarly)
      ? (this.#startRound() ?? this.#startExhaustive())
      : (this.#startExhaustive() ?? this.#startRound());
  }

  #startExhaustive(): Promise<void> | undefined {
    const { exhaustive, guided } = this.#plans;
    const processors =
      this.#budget.concurrency.available() * (guided.hasWork ? 1 - GUIDED_SHARE : 1);
    const running = Array.from(this.#running, ({ parameters }) => parameters);
    const seconds = this.#budget.secondsLeft() * Math.min(1, processors);
    const search = chooseNextSearch({ ...exhaustive, running }, seconds, Math.max(1, processors));
    if (search === undefined) return undefined;
    this.#running.add(search);
    this.#exhaustiveSeconds += search.seconds;
    return runPlannedSearch(this.#context, search).then((outcome) =>
      this.#finish(outcome, this.#context.options.seed, () => {
        this.#running.delete(search);
        this.#exhaustiveSeconds += (outcome.result ?? outcome.summary).seconds - search.seconds;
        exhaustive.searched.push(outcome.summary);
        return outcome.result;
      }),
    );
  }

  #startRound(): Promise<void> | undefined {
    const { guided } = this.#plans;
    const secondsLeft = this.#budget.secondsLeft();
    const processors = this.#budget.concurrency.available();
    // Rounds never run out, so they would crowd a queue that has few workers.
    if (secondsLeft < MIN_SECONDS || guided.running > processors) return undefined;
    const round = guided.start(
      Math.min(secondsLeft, GUIDED_SHARE * this.#total * Math.max(1, processors)),
    );
    if (round === undefined) return undefined;
    return runPlannedSearch(this.#context, round).then((outcome) =>
      this.#finish(outcome, round.guided.seed, () => guided.record(round, outcome)),
    );
  }

  /**
   * Records the end of a search, unless it was abandoned.
   * @param record returns the result to report, which for a round includes the earlier rounds
   */
  #finish(outcome: PlannedOutcome, seed: number, record: () => CheckResult | undefined): void {
    if (this.#hasExpectedViolation || this.#done.signal.aborted) return;
    const result = record();
    if (outcome.error !== undefined) this.errors.add(outcome.error);
    if (result?.outcome === 'violated' && (!this.violation || violates(result, this.#expected)))
      this.violation = { result, seed };
    this.#plans.onResult(outcome);
  }
}
