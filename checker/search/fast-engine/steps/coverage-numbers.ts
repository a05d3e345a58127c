import { getOrCreate } from '../../../language/collections.ts';
import type { CoverageFunction, TransitionSummary } from '../../engine/coverage-items.ts';

/**
 * Numbers the coverage items of a search that generates test cases. Each item is treated as an extra witness property, so the search
 * records a shortest path to it.
 */
export class CoverageItems {
  readonly numbers = new Map<string, number>();
  readonly #itemsOf: CoverageFunction;
  readonly #properties: number;

  /** @param properties the number of the spec's properties, which are numbered first */
  constructor(itemsOf: CoverageFunction, properties: number) {
    this.#itemsOf = itemsOf;
    this.#properties = properties;
  }

  /** The numbers of the items that a transition covers. */
  numbersOf(transition: TransitionSummary): readonly number[] {
    return this.#itemsOf(transition).map((name) =>
      getOrCreate(this.numbers, name, () => this.#properties + this.numbers.size),
    );
  }
}
