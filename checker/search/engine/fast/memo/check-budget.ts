/**
 * Limits the cost of the runtime checks that call a model function again to test that it is pure and respects its declared symmetry. At
 * first they test every call, and once the budget is spent only a sample.
 */

/** The number of extra calls to model functions that the checks may make. */
export interface Allowance {
  /** Every call is tested until the checks have made this many calls in total. */
  readonly total: number;
  /** After that, a function is still tested in full up to this many calls, which covers rare functions and rare results. */
  readonly perAccount: number;
}

/** Protocol handlers have small read sets, so most searches stay within this quota. */
export const FOR_PROTOCOLS: Allowance = { total: 1 << 19, perAccount: 1 << 13 };

/** The actions of a state-machine model may run in nearly every state. */
const FOR_SYSTEMS: Allowance = { total: 1 << 15, perAccount: 1 << 10 };

/** For a search that only looks for counterexamples, which are replayed anyway. */
const SAMPLES_ONLY: Allowance = { total: 0, perAccount: 0 };

export function allowanceFor(kind: 'protocol' | 'system', isPartial = false): Allowance {
  if (isPartial) return SAMPLES_ONLY;
  return kind === 'protocol' ? FOR_PROTOCOLS : FOR_SYSTEMS;
}

/** Once its quota is spent, a check may make one extra call for this many calls by the search. */
const CALLS_PER_SAMPLE = 32;

/** The calls that one check has spent on one function. Calls with empty and non-empty results are counted separately. */
export class Account {
  tests = 0;
  runs = 0;
  /** The call count at which the next sample is due. */
  next = 0;
  /** Whether any test was skipped. */
  isSampled = false;
}

/** Decides which calls the checks test. It uses counts and never time, so that searches are reproducible. */
export class CheckBudget {
  readonly #allowance: Allowance;
  #runs = 0;

  constructor(allowance: Allowance) {
    this.#allowance = allowance;
  }

  /** Whether every call is still tested. */
  isFull({ runs }: Account): boolean {
    return this.#runs < this.#allowance.total || runs < this.#allowance.perAccount;
  }

  /** Whether a test is due, given the number of calls so far. */
  isDue(account: Account, calls: number): boolean {
    return calls >= account.next || this.isFull(account);
  }

  /** Records a test that made `runs` extra calls. */
  charge(account: Account, calls: number, runs: number): void {
    account.next = (this.isFull(account) ? calls : account.next) + CALLS_PER_SAMPLE * runs;
    account.tests++;
    account.runs += runs;
    this.#runs += runs;
  }
}
