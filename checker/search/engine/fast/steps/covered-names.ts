import type { Covers, Taken } from '../../covers.ts';

/** What a search is to cover. Each name is decided like a property, with a number of its own. */
export class CoveredNames {
  readonly numbers = new Map<string, number>();
  readonly #covers: Covers;
  readonly #properties: number;

  /** @param properties the number of properties of the spec, whose numbers come first */
  constructor(covers: Covers, properties: number) {
    this.#covers = covers;
    this.#properties = properties;
  }

  /** The numbers of all that a transition covers. */
  of(taken: Taken): readonly number[] {
    return this.#covers(taken).map((name) => {
      const number = this.numbers.get(name) ?? this.#properties + this.numbers.size;
      this.numbers.set(name, number);
      return number;
    });
  }
}
