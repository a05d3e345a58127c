import type { Components, Reader } from '../memo/components.ts';
import type { DecisionTree } from '../memo/decision-tree.ts';
import { Memo, type Note } from '../memo/memo.ts';
import type { Changes } from './changes.ts';
import { checkedAnswer, type Equivariant } from './equivariance.ts';
import type { Normaliser } from './rising/normaliser.ts';
import type { Canonicalizer } from './symmetry/canonicalizer.ts';
import type { RenamingSample } from './symmetry/renaming-sample.ts';

/** Applies transformations to state vectors, in order to test functions of the whole state. */
export interface RenamedStates {
  readonly changes: Changes;
  readonly components: Components;
  /** The length of a state vector. */
  readonly width: number;
  /** Writes the transformed state into `into`. */
  imageOf(state: Int32Array, change: number, into: Int32Array): void;
  /** The component whose value a transformation moves to `component`. */
  sourceOf(change: number, component: number): number;
  describe(state: Int32Array): string;
  /** Chooses the states in which a function is tested. By default, it is tested in all of them. */
  readonly sampleOf?: ((place: string) => RenamingSample) | undefined;
}

/** Applies the permutations of a declared symmetry. Inboxes, the components after the slots, move with their process's slot. */
export function renamedStates(
  symmetry: Changes & { readonly states: Canonicalizer },
  components: Components,
  describe: RenamedStates['describe'],
): RenamedStates {
  const { states } = symmetry;
  const { width } = states.layout;
  return {
    ...{ changes: symmetry, components, width, describe },
    imageOf: (state, change, into) => states.imageOf(state, change, into),
    sourceOf: (change, component) =>
      component < width
        ? states.sourceOf(change, component)
        : width + states.sourceOf(change, component - width),
  };
}

/** Applies shifts of rising numbers, which leave every component in place. */
export const shiftedStates = (
  shift: Changes & { readonly states: Normaliser },
  components: Components,
  describe: RenamedStates['describe'],
): RenamedStates => ({
  ...{ changes: shift, components, width: shift.states.width, describe },
  imageOf: (state, change, into) => shift.states.imageOf(state, change, into),
  sourceOf: (_, component) => component,
});

/** A function of the whole state whose result must be invariant under transformations. */
export interface CheckedAnswer {
  /** Names the function, such as `raft: property "terms never fall"`. */
  readonly place: string;
  /** The name under which its calls are counted, if that differs from `place`. */
  readonly counted?: string | undefined;
  /** Whether its result in a state is non-empty. */
  readonly isSomething?: (state: Int32Array) => boolean;
  /** The result for a transformed state, mapped back to the original state. Equal strings mean equal results. */
  answer(image: Int32Array, change: number, note: Note): string;
  /** The number for `ask` to return, which saves the caller a separate lookup. Defaults to 0. */
  readonly resultOf?: (state: Int32Array, isStored: boolean) => number;
}

/** Checks that a function of the whole state is invariant under transformations. The check is memoised by the union of the read sets. */
export class SymmetryCheck {
  readonly #passed: Memo;
  readonly #sample: RenamingSample | undefined;
  readonly #isSomething: CheckedAnswer['isSomething'];
  readonly #resultOf: NonNullable<CheckedAnswer['resultOf']>;
  #state: Int32Array = new Int32Array(0);

  constructor(
    states: RenamedStates,
    { place, counted, isSomething, answer, resultOf = () => 0 }: CheckedAnswer,
  ) {
    this.#resultOf = resultOf;
    this.#sample = states.sampleOf?.(counted ?? place);
    this.#isSomething = isSomething;
    const { changes } = states;
    const image = new Int32Array(states.width);
    const imageBy = (change: number) => {
      states.imageOf(this.#state, change, image);
      return image;
    };
    let reader: Reader;
    // The input is the transformation itself, so 0 stands for the original state.
    const tested: Equivariant<number, string> = {
      answerTo: (change) =>
        answer(imageBy(change), change, (component, field) =>
          reader.field(states.sourceOf(change, component), field),
        ),
      changedInput: (_, change) => change,
      changedAnswer: (text) => text,
      keyOf: (text) => text,
      placeOf: () => place,
      inputText: (change) => states.describe(imageBy(change)),
      answerText: (text, change) => (change === 0 ? text : `${text}${changes.translated}`),
    };
    this.#passed = new Memo(states.components, (given) => {
      reader = given;
      checkedAnswer(changes, tested, 0, undefined, this.#sample?.take());
      return resultOf(this.#state, true);
    });
  }

  /**
   * Tests a state, and returns the number from `resultOf`.
   * @throws ModelError if a transformation changes the result
   */
  ask(state: Int32Array, isStored = true): number {
    const sample = this.#sample;
    if (sample?.has(state, this.#isSomething) === false) {
      if (!sample.hasGaps && !this.#passed.knows(state)) sample.noteGap();
      return this.#resultOf(state, isStored);
    }
    this.#state = state;
    return this.#passed.ask(state);
  }

  /** The decision tree of the states that passed. */
  get tree(): DecisionTree {
    return this.#passed.tree;
  }
}
