import { range } from '../../../language/collections.ts';
import type { Expander } from './expander.ts';

/** The first state in which each bound prunes a step. A bound may prune so rarely that an even sample has no such state. */
export class FirstPruning {
  /** The numbers of these states. */
  readonly states: number[] = [];
  readonly #expander: Expander;
  /** For each bound without such a state, the number of pruned steps that have been looked for in vain, such as those before a checkpoint. */
  readonly #awaited: Map<number, number>;

  constructor(expander: Expander) {
    this.#expander = expander;
    // The last count is that of exceptions.
    this.#awaited = new Map(range(0, expander.compiled.bounds - 1).map((bound) => [bound, 0]));
  }

  /** Call this after `find` for the states in [from, to) of a block. @param offset the number of the block's first state */
  note(offset: number, from: number, to: number): void {
    if (this.#awaited.size === 0) return;
    const { counter } = this.#expander;
    for (const [bound, earlier] of this.#awaited) {
      const count = counter.hasPruned(bound) ? counter.pruned[bound]! : 0;
      if (count === earlier) continue;
      const index = this.#expander.firstPrunedBy(bound, from, to);
      if (index === undefined) this.#awaited.set(bound, count);
      else {
        this.states.push(offset + index);
        this.#awaited.delete(bound);
      }
    }
  }
}
