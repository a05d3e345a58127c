/**
 * `--strategy guided` looks for bugs that are too deep for breadth-first search. This file runs the bounded searches of `portfolio.ts`, one
 * in each round.
 */

import { sumOf } from '../../language/collections.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { violates } from '../engine/combined-result.ts';
import { startStopwatch } from '../engine/limits/stopwatch.ts';
import {
  type CheckResult,
  RESULT_NOT_NEEDED,
  type SearchOptions,
  type SearchProgress,
  type Stop,
} from '../engine/result.ts';
import type { SearchRunner } from '../search-runner.ts';
import { combineRounds } from './combine-rounds.ts';
import { roundAt } from './portfolio.ts';

/** A round that waited for a worker has an outdated time limit. It is aborted this many seconds after the real one. */
const GRACE_SECONDS = 4;

/** The longest delay that a timer accepts, in milliseconds. */
const MAX_DELAY = 2 ** 31 - 1;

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
  const isLast = (result: CheckResult) =>
    (!options.keepGoing && violates(result, configuration.violates)) || isFinal(result);
  const rounds = new Rounds(options, {
    concurrency,
    isLast,
    sizeOf: (round) => roundAt(round, configuration.model).states,
    run: (roundOptions) => runSearch(configuration, roundOptions),
  });
  try {
    for (;;) {
      const result = await rounds.next();
      if (result === undefined) return { ...rounds.combined(), stopped: rounds.stopReason() };
      if (isLast(result)) return rounds.combined();
    }
  } finally {
    rounds.end();
  }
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

interface RoundRunner {
  readonly concurrency: number;
  sizeOf(round: number): number;
  run(options: SearchOptions): Promise<CheckResult>;
  /** Whether a round with this result ends the search. */
  isLast(result: CheckResult): boolean;
}

/** Starts the rounds within the limits of the whole search, and collects their results in order. */
class Rounds {
  readonly results: CheckResult[] = [];
  readonly #options: SearchOptions;
  readonly #runner: RoundRunner;
  readonly #seconds = startStopwatch();
  readonly #controller = new AbortController();
  readonly #signal: AbortSignal;
  readonly #promises: Promise<CheckResult>[] = [];
  #statesLeft: number;
  #running = 0;
  /** Whether some round has ended the search, although earlier ones may still be running. */
  #hasLast = false;

  constructor(options: SearchOptions, runner: RoundRunner) {
    this.#options = options;
    this.#runner = runner;
    this.#statesLeft = options.limits.states ?? Infinity;
    const delay = Math.min(MAX_DELAY, Math.ceil(1000 * (this.#timeLeft + GRACE_SECONDS)));
    const signals = [options.signal ?? [], this.#controller.signal, AbortSignal.timeout(delay)];
    this.#signal = AbortSignal.any(signals.flat());
    this.#startRound();
    this.#startRounds();
  }

  /** Awaits the next result. Returns undefined if the limits allow no further round. */
  async next(): Promise<CheckResult | undefined> {
    const result = await this.#promises[this.results.length];
    if (result !== undefined) this.results.push(result);
    return result;
  }

  combined(): CheckResult {
    return { ...combineRounds(this.results), seconds: this.#seconds() };
  }

  stopReason(): Stop {
    if (this.#options.signal?.aborted) return 'interrupted';
    const isLate = this.#timeLeft <= 0 || this.results.at(-1)?.stopped === 'time';
    return isLate ? 'time' : 'states';
  }

  /** Aborts the rounds that are still running. */
  end(): void {
    this.#controller.abort(RESULT_NOT_NEEDED);
  }

  get #timeLeft(): number {
    return (this.#options.limits.seconds ?? Infinity) - this.#seconds();
  }

  get #canStart(): boolean {
    return this.#statesLeft > 0 && this.#timeLeft > 0 && !this.#signal.aborted;
  }

  /** Rounds differ greatly in length, so a free processor does not wait for earlier rounds. */
  #startRounds(): void {
    while (this.#running < this.#runner.concurrency && !this.#hasLast && this.#canStart)
      this.#startRound();
  }

  /** A round is charged its planned size, so that its share of the state limit is known before the earlier rounds end. */
  #startRound(): void {
    const { limits } = this.#options;
    const round = this.#promises.length;
    const states = Math.min(this.#statesLeft, this.#runner.sizeOf(round));
    this.#statesLeft -= states;
    const time = limits.seconds !== undefined && { seconds: Math.max(0.001, this.#timeLeft) };
    const result = this.#runner.run({
      ...this.#options,
      round,
      signal: this.#signal,
      limits: { ...limits, ...time, states },
      onProgress: (progress) => this.#report(round, progress),
    });
    this.#running++;
    const onEnd = (isLast: boolean) => {
      this.#running--;
      this.#hasLast ||= isLast;
      this.#startRounds();
    };
    // A rejection surfaces when `next` awaits this round, unless an earlier round ends the search.
    result.then(
      (roundResult) => onEnd(this.#runner.isLast(roundResult)),
      () => onEnd(true),
    );
    this.#promises.push(result);
  }

  /** Reports the progress of the earliest running round, together with the finished ones. */
  #report(round: number, progress: SearchProgress): void {
    if (round !== this.results.length) return;
    const sum = (field: 'states' | 'transitions') =>
      progress[field] + sumOf(this.results, (result) => result[field]);
    const [states, transitions] = [sum('states'), sum('transitions')];
    this.#options.onProgress?.({ ...progress, states, transitions, seconds: this.#seconds() });
  }
}
