import type { FaultsSoFar } from '../../../../language/model/subject.ts';
import {
  FAULTS,
  type Fault,
  type FaultBudget,
  NO_FAULTS,
} from '../../../../language/spec/faults.ts';

/**
 * Numbers the combinations of fault counts within a budget: the counts are the digits of a mixed-radix id. The count of
 * a fault without a limit stays 0.
 */
export class FaultCounts {
  readonly budget: FaultBudget;
  /** The number of ids. */
  readonly size: number;

  constructor(budget: FaultBudget) {
    this.budget = budget;
    this.size = FAULTS.reduce((product, fault) => product * radixOf(budget[fault]), 1);
  }

  /** The id after one more of a fault; -1 if its budget is spent. */
  after(id: number, fault: Fault): number {
    if (this.budget[fault] === Infinity) return id;
    return this.countOf(id, fault) < this.budget[fault] ? id + this.#weight(fault) : -1;
  }

  countOf(id: number, fault: Fault): number {
    return Math.floor(id / this.#weight(fault)) % radixOf(this.budget[fault]);
  }

  countsOf(id: number): FaultsSoFar {
    const counts = FAULTS.map((fault) => [fault, this.countOf(id, fault)] as const);
    return { ...NO_FAULTS, ...Object.fromEntries(counts) };
  }

  #weight(fault: Fault): number {
    return FAULTS.slice(0, FAULTS.indexOf(fault)).reduce(
      (product, before) => product * radixOf(this.budget[before]),
      1,
    );
  }
}

/** How many counts there are of a fault with this budget. */
const radixOf = (budget: number): number => (budget === Infinity ? 1 : budget + 1);
