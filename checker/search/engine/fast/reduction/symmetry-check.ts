import type { Components, Reader } from '../memo/components.ts';
import type { DecisionTree } from '../memo/decision-tree.ts';
import { Memo, type Note } from '../memo/memo.ts';
import type { Changes } from './changes.ts';
import { checkedAnswer, type Equivariant } from './equivariance.ts';
import type { Normaliser } from './rising/normaliser.ts';
import type { Canonicalizer } from './symmetry/canonicalizer.ts';
import type { RenamingSample } from './symmetry/renaming-sample.ts';

/** States under changes, for functions of whole states. */
export interface RenamedStates {
  readonly changes: Changes;
  readonly components: Components;
  /** The number of integers in a state's vector. */
  readonly width: number;
  /** Writes the changed state into `into`. */
  imageOf(state: Int32Array, change: number, into: Int32Array): void;
  /** The component whose value a change moves to `component`. */
  sourceOf(change: number, component: number): number;
  describe(state: Int32Array): string;
  /** Chooses the states in which a function is tested; without it all are. */
  readonly sampleOf?: ((place: string) => RenamingSample) | undefined;
}

/** States under the renamings of a declared symmetry. Components after the slots (inboxes) move like the slots that they are part of. */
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

/** States under shifts of their rising numbers, which keep every component in its place. */
export const shiftedStates = (
  shift: Changes & { readonly states: Normaliser },
  components: Components,
  describe: RenamedStates['describe'],
): RenamedStates => ({
  ...{ changes: shift, components, width: shift.states.width, describe },
  imageOf: (state, change, into) => shift.states.imageOf(state, change, into),
  sourceOf: (_, component) => component,
});

/** A function of a whole state whose answer must not depend on changes. */
export interface CheckedAnswer {
  /** Names the function, such as `raft: property "terms never fall"`. */
  readonly place: string;
  /** The name under which its calls are counted, if it is another one. */
  readonly counted?: string | undefined;
  /** Whether it answers something in a state. */
  readonly isSomething?: (state: Int32Array) => boolean;
  /** The answer for a changed state, given in the terms of the unchanged one. Equal texts are equal answers. */
  answer(image: Int32Array, change: number, note: Note): string;
  /** The number that `ask` returns for a state, which saves the caller a look-up of its own. Default: 0. */
  readonly resultOf?: (state: Int32Array, isStored: boolean) => number;
}

/**
 * Checks that a function of a whole state does not depend on changes: once for all states that agree in every component that any
 * of the answers depends on.
 */
export class SymmetryCheck {
  readonly #passed: Memo;
  readonly #sample: RenamingSample | undefined;
  readonly #isSomething: CheckedAnswer['isSomething'];
  readonly #resultOf: NonNullable<CheckedAnswer['resultOf']>;
  /** The state that is being tested. */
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
    // The input is the change itself: 0 for the state as it is.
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
   * Tests a state.
   * @returns the number from `resultOf`
   * @throws ModelError if the answer depends on a change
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
