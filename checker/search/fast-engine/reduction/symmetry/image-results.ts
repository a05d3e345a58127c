import { getOrCreate, range } from '../../../../language/collections.ts';
import type { DecisionTree } from '../../memo/decision-tree.ts';
import { Memo, type ReadListener } from '../../memo/memo.ts';
import type { StateImages } from '../transformations.ts';

/** The results of a function in all images of one state, indexed by permutation. */
type ResultRow = readonly number[];

/**
 * Evaluates a function in every state of an orbit, so that the function need not be symmetric. It is memoised by the union of the read
 * sets. The group must be small enough for all of its permutations to be among the samples.
 */
export class ImageResults {
  /** The distinct rows so far. */
  readonly rows: ResultRow[] = [];
  readonly #memo: Memo;
  #state: Int32Array = new Int32Array(0);

  constructor(states: StateImages, evaluate: (image: Int32Array, onRead: ReadListener) => number) {
    const permutations = range(0, states.transforms.samples.length + 1);
    const image = new Int32Array(states.width);
    const indices = new Map<string, number>();
    this.#memo = new Memo(states.components, (reader) => {
      const row = permutations.map((permutation) => {
        states.imageOf(this.#state, permutation, image);
        return evaluate(image, (component, field) =>
          reader.field(states.sourceOf(permutation, component), field),
        );
      });
      return getOrCreate(indices, row.join(), () => this.rows.push(row) - 1);
    });
  }

  /** Returns the index of the state's row. */
  evaluate(state: Int32Array, isStored = true): number {
    this.#state = state;
    return this.#memo.evaluate(state, isStored);
  }

  get tree(): DecisionTree {
    return this.#memo.tree;
  }
}
