import { getOrCreate } from '../../../../language/collections.ts';
import type { CoverageFunction, TakenTransition } from '../../coverage-items.ts';

/**
 * Numbers the coverage targets of a search that generates test cases. Each target is treated as an extra witness property, so the search
 * records a shortest path to it.
 */
export class CoveredNames {
  readonly numbers = new Map<string, number>();
  readonly #covers: CoverageFunction;
  readonly #properties: number;

  /** @param properties the number of the spec's properties, which are numbered first */
  constructor(covers: CoverageFunction, properties: number) {
    this.#covers = covers;
    this.#properties = properties;
  }

  /** The numbers of the targets that a transition covers. */
  of(taken: TakenTransition): readonly number[] {
    return this.#covers(taken).map((name) => {
      return getOrCreate(this.numbers, name, () => this.#properties + this.numbers.size);
    });
  }
}
