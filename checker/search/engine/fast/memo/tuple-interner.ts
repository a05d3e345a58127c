import { findPair, pairTable, setPair } from './pair-table.ts';

/**
 * Numbers short lists of ids from 0 up, by content. The empty list is number 0. A list is found by the pair of
 * its prefix and its last id, so all prefixes of a list are numbered too.
 */
export class TupleInterner {
  readonly #tuples: (readonly number[])[] = [[]];
  /** From (prefix, last id) to the longer list. */
  readonly #longer = pairTable();

  idOf(tuple: readonly number[]): number {
    let id = 0;
    for (const last of tuple) id = this.#appendOne(id, last);
    return id;
  }

  tupleOf(id: number): readonly number[] {
    return this.#tuples[id]!;
  }

  #appendOne(prefix: number, last: number): number {
    const known = findPair(this.#longer, prefix, last);
    if (known >= 0) return known;
    const id = this.#tuples.push([...this.#tuples[prefix]!, last]) - 1;
    setPair(this.#longer, prefix, last, id);
    return id;
  }
}
