/** A priority queue for small integer ranks, from which a search takes the next state to expand. It breaks ties at random. */
export class BucketQueue {
  /** The rank of the item that `pop` returned last. */
  rank = 0;
  readonly #buckets: number[][] = [];
  readonly #random: (limit: number) => number;
  #lowest = 0;

  constructor(random: (limit: number) => number) {
    this.#random = random;
  }

  push(item: number, rank: number): void {
    while (this.#buckets.length <= rank) this.#buckets.push([]);
    this.#buckets[rank]!.push(item);
    this.#lowest = Math.min(this.#lowest, rank);
  }

  /** Removes an item of the lowest rank. The queue must not be empty. */
  pop(): number {
    while (this.#buckets[this.#lowest]!.length === 0) this.#lowest++;
    const bucket = this.#buckets[this.#lowest]!;
    const index = this.#random(bucket.length);
    const item = bucket[index]!;
    bucket[index] = bucket[bucket.length - 1]!;
    bucket.pop();
    this.rank = this.#lowest;
    return item;
  }
}
