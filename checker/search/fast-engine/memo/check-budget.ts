/**
 * Limits the cost of the runtime checks that call a model function again to test that it is pure and respects its declared symmetry. At
 * first they test every call, and once the budget is spent only a sample.
 */

import { sizeLimits } from '../size-limits.ts';
import { mix } from './hash.ts';

/** The number of extra calls to model functions that the checks may make. */
export interface Quota {
  /** Every call is tested until the checks have made this many calls in total. */
  readonly total: number;
  /** After that, a function is still tested in full up to this many calls, which covers rare functions and rare results. */
  readonly perFunction: number;
}

/** Protocol handlers have small read sets, so most searches stay within this quota. */
export const FOR_PROTOCOLS: Quota = { total: 1 << 19, perFunction: 1 << 13 };

/** The actions of a state-machine model may run in nearly every state. */
export const FOR_SYSTEMS: Quota = { total: 1 << 15, perFunction: 1 << 10 };

/** For a search that only looks for counterexamples, which are replayed anyway, or that repeats a tested one. */
export const SAMPLES_ONLY: Quota = { total: 0, perFunction: 0 };

/** Once its quota is spent, a check may make one extra call for this many calls by the search. */
const CALLS_PER_SAMPLE = 32;

/**
 * Whether direct calls take their samples in a state. Cloning the input is most of a purity test, so all functions wait for the same
 * states. These are a little more frequent than samples, and a sample stays due, so the number of tests does not fall.
 */
export function isSampleState(state: Int32Array): boolean {
  let hash = 0;
  for (let slot = 0; slot < state.length; slot++) hash = mix(hash, state[slot]!);
  return hash % (CALLS_PER_SAMPLE - 4) === 0;
}

/** The calls that one check has spent on one function. Calls with empty and non-empty results are counted separately. */
export class QuotaUsage {
  tests = 0;
  runs = 0;
  /** The call count at which the next sample is due. */
  next = 0;
  /** Whether any test was skipped. */
  isSampled = false;
}

/** Decides which calls the checks test. It uses counts and never time, so that searches are reproducible. */
export class CheckBudget {
  readonly #quota: Quota;
  #runs = 0;

  constructor(quota: Quota) {
    this.#quota = quota;
  }

  /** The extra calls that all checks have made. */
  get runs(): number {
    return this.#runs;
  }

  /** The quota that is left for a restart. Each function keeps its own share, since another layout can expose another impurity. */
  get rest(): Quota {
    return { ...this.#quota, total: this.#quota.total - this.#runs };
  }

  /** Direct calls may repeat their inputs, so they wait until the total has been spent on distinct ones. */
  get allowsDirectCalls(): boolean {
    return this.#runs >= Math.min(this.#quota.total, sizeLimits.testsBeforeDirectCalls);
  }

  /** Whether every call is still tested. */
  isFull({ runs }: QuotaUsage): boolean {
    return this.#runs < this.#quota.total || runs < this.#quota.perFunction;
  }

  /** Whether a test is due, given the number of calls so far. */
  isDue(usage: QuotaUsage, calls: number, maySample = true): boolean {
    return (maySample && calls >= usage.next) || this.isFull(usage);
  }

  /** Records a test that made `runs` extra calls. */
  charge(usage: QuotaUsage, calls: number, runs: number): void {
    usage.next = (this.isFull(usage) ? calls : usage.next) + CALLS_PER_SAMPLE * runs;
    usage.tests++;
    usage.runs += runs;
    this.#runs += runs;
  }
}
