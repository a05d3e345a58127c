import { internPair, pairInterner } from '../fast-engine/memo/pair-interner.ts';

/**
 * Records tuples by some of their components. The properties that read the same processes share one projection, so a state of the covering
 * search is looked up once for all of them.
 */
export class ProductProjection {
  readonly components: readonly number[];
  #prefixes = pairInterner();
  #latest: readonly number[] | undefined;
  #isLatestNew = true;

  constructor(components: readonly number[]) {
    this.components = components;
  }

  /** Records a tuple, and returns whether no earlier one agrees with it. Another call with the same array only repeats the result. */
  isNew(tuple: readonly number[]): boolean {
    if (tuple === this.#latest) return this.#isLatestNew;
    const oldSize = this.#prefixes.ids.size;
    let prefix = internPair(this.#prefixes, 0, 0);
    for (const index of this.components)
      prefix = internPair(this.#prefixes, prefix + 1, tuple[index]!);
    this.#latest = tuple;
    this.#isLatestNew = prefix >= oldSize;
    return this.#isLatestNew;
  }

  clear(): void {
    this.#prefixes = pairInterner();
  }
}
