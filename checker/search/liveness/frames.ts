/**
 * Fairness in a graph of orbits, after Emerson and Sistla (1997). Each transition renames the processes, so a class of one representative
 * is another class in the next. `fast-engine/liveness/symmetric/README.md` has the argument.
 */

import type { FairnessCounter } from './fairness-counter.ts';
import type { ClassSymmetry, FairnessConstraints, Graph } from './graph.ts';

const NO_FRAME = -1;

/**
 * Names the processes consistently within a strongly connected component. A spanning tree gives each representative a *frame*: the
 * permutation that turns it into the real state that the tree reaches. Any other transition arrives at a real state that differs from the
 * tree's by a *twist*, and the real component consists of the images of the tree's states under all products of twists.
 */
export class Frames {
  readonly #graph: Graph;
  readonly #strong: FairnessConstraints['strong'];
  readonly #symmetry: ClassSymmetry;
  readonly #frames: Int32Array;
  readonly #twists = new Set<number>();

  constructor(graph: Graph, { strong, symmetry }: FairnessConstraints) {
    this.#graph = graph;
    this.#strong = strong;
    this.#symmetry = symmetry!;
    this.#frames = new Int32Array(graph.size);
  }

  /** Moves on to another component. @param isInner whether a transition from one of its states stays within it */
  assign(component: Int32Array, isInner: (edge: number) => boolean): void {
    const { offsets, targets, permutations } = this.#graph;
    const { compose, inverseOf } = this.#symmetry;
    const frames = this.#frames;
    for (const state of component) frames[state] = NO_FRAME;
    this.#twists.clear();
    const queue = [component[0]!];
    frames[component[0]!] = 0;
    for (const state of queue)
      for (let edge = offsets[state]!; edge < offsets[state + 1]!; edge++) {
        if (!isInner(edge)) continue;
        const target = targets[edge]!;
        const frame = compose(frames[state]!, inverseOf(permutations![edge]!));
        if (frames[target] === NO_FRAME) {
          frames[target] = frame;
          queue.push(target);
        } else if (frames[target] !== frame)
          this.#twists.add(compose(frame, inverseOf(frames[target]!)));
      }
  }

  /** The class in the tree's real state that corresponds to a class of its representative. */
  readonly classIn = (state: number, fairClass: number): number =>
    this.#symmetry.imageOf(fairClass, this.#frames[state]!);

  /**
   * The classes that the real component starves. It takes a class if the tree's states take any of its images under the twists, and it
   * enables a class everywhere if they enable all of those everywhere.
   * @param counter the counts of the component, by `classIn`
   */
  unfairClasses(counter: FairnessCounter): readonly number[] {
    const candidates = new Set(counter.unfairClasses);
    const isNeglected = (fairClass: number) =>
      this.#strong[fairClass] ? !counter.isTaken(fairClass) : candidates.has(fairClass);
    return [...candidates].filter((fairClass) => {
      const images = new Set([fairClass]);
      // The iteration also visits the images that it adds.
      for (const image of images) {
        if (!isNeglected(image)) return false;
        for (const twist of this.#twists) images.add(this.#symmetry.imageOf(image, twist));
      }
      return true;
    });
  }
}
