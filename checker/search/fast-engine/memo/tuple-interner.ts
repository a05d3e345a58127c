import { findPair, pairTable, setPair } from './pair-table.ts';

/**
 * Assigns an id to each short list of ids, such as the messages that a step sends, so that the engine can store and compare it as one
 * integer. The lists form a trie, so every prefix gets an id too. The empty list has id 0.
 */
export class TupleInterner {
  readonly #tuples: (readonly number[])[] = [[]];
  /** Maps (prefix, last id) to the longer list. */
  readonly #children = pairTable();

  idOf(tuple: readonly number[]): number {
    let id = 0;
    for (const last of tuple) id = this.#appendOne(id, last);
    return id;
  }

  tupleOf(id: number): readonly number[] {
    return this.#tuples[id]!;
  }

  #appendOne(prefix: number, last: number): number {
    const existingId = findPair(this.#children, prefix, last);
    if (existingId >= 0) return existingId;
    const id = this.#tuples.push([...this.#tuples[prefix]!, last]) - 1;
    setPair(this.#children, prefix, last, id);
    return id;
  }
}
