import { getOrCreate } from '../../../../language/collections.ts';
import type { CoverageFunction, TakenTransition } from '../../coverage-items.ts';

/**
 * Numbers the coverage items of a search that generates test cases. Each item is treated as an extra witness property, so the search
 * records a shortest path to it.
 */
export class CoverageTargets {
  readonly numbers = new Map<string, number>();
  readonly #targetsOf: CoverageFunction;
  readonly #properties: number;

  /** @param properties the number of the spec's properties, which are numbered first */
  constructor(targetsOf: CoverageFunction, properties: number) {
    this.#targetsOf = targetsOf;
    this.#properties = properties;
  }

  /** The numbers of the items that a transition covers. */
  of(transition: TakenTransition): readonly number[] {
    return this.#targetsOf(transition).map((name) =>
      getOrCreate(this.numbers, name, () => this.#properties + this.numbers.size),
    );
  }
}
