/**
 * Memoises the actions of a state-machine model. An action runs on a proxy that records which slots (entries of the state vector) it reads,
 * and its writes are reused for every state that agrees on those.
 */

import type { SystemAction, SystemInstance } from '../../../language/model/instance.ts';
import { formatModelValue } from '../../../language/values/format.ts';
import { checkDeadline } from '../../limits/deadline.ts';
import {
  describeAction,
  transitionOf,
  validateAlternatives,
} from '../../semantics/state-machine.ts';
import type { Components, Reader } from '../memo/components.ts';
import type { DecisionTree } from '../memo/decision-tree.ts';
import { Memo, type ReadListener } from '../memo/memo.ts';
import type { ModelCalls, ModelFunction } from '../memo/model-calls.ts';
import { joinAlternatives } from '../memo/model-calls.ts';
import { speculationIn } from '../slots/effect-analysis.ts';
import type { Slots } from '../slots/slots.ts';
import { splitAction } from '../slots/split-action.ts';
import { stateFor, trackedState } from '../slots/tracked-state.ts';
import { formatWrites, type Writes, writesOf } from '../slots/writes.ts';
import type { StepLabels } from '../steps/step-labels.ts';

/** The writes of each step that an action can take from a state. */
type Alternatives = readonly Writes[];

const NO_STEPS: Alternatives = [];

/** The ids of the empty result, and of the latest result that was not stored. */
const DISABLED = 0;
const TRANSIENT = 1;

/** An action of a state-machine model, or one of its subactions, memoised by the slots that it reads. */
export class MemoisedAction {
  readonly label: number;
  readonly #memo: Memo;
  /** Indexed by the ids that the memo stores. */
  readonly #results: Alternatives[] = [[], []];
  #isStored = true;

  constructor(label: number, components: Components, run: (reader: Reader) => Alternatives) {
    this.label = label;
    this.#memo = new Memo(
      components,
      (reader) => this.#idOf(run(reader)),
      () => this.#results.splice(TRANSIENT + 1),
    );
  }

  get tree(): DecisionTree {
    return this.#memo.tree;
  }

  /** Looks up or computes the steps from a state. If `isStored` is false, a new result is not memoised. */
  evaluate(state: Int32Array, isStored = true): Alternatives {
    this.#isStored = isStored;
    return this.#results[this.#memo.evaluate(state, isStored)]!;
  }

  /** Calls the action without its memo table. The result may depend on the whole state. */
  evaluateDirectly(state: Int32Array): Alternatives {
    this.#isStored = false;
    return this.#results[this.#memo.evaluateDirectly(state)]!;
  }

  /** Like `evaluate`, but also reports the read set to `onRead`. */
  evaluateWithReads(state: Int32Array, onRead: ReadListener): Alternatives {
    this.#isStored = true;
    return this.#results[this.#memo.evaluateWithReads(state, onRead)]!;
  }

  #idOf(result: Alternatives): number {
    if (result.length === 0) return DISABLED;
    if (this.#isStored) return this.#results.push(result) - 1;
    this.#results[TRANSIENT] = result;
    return TRANSIENT;
  }
}

export interface ActionContext {
  readonly slots: Slots;
  readonly components: Components;
  readonly calls: ModelCalls;
  readonly labels: StepLabels;
}

/** The memoised subactions of each action of a model; see `splitAction`. */
export const memoisedActions = (model: SystemInstance, context: ActionContext) =>
  model.actions.map((action) => memoisedSubactions(model, action, context));

function memoisedSubactions(
  { name: model, replacements = [] }: SystemInstance,
  action: SystemAction,
  { slots, components, calls, labels }: ActionContext,
): readonly MemoisedAction[] {
  checkDeadline();
  const { name, argument, each, isBuiltIn } = action;
  const location = describeAction(model, action);
  const label = labels.add(name, () => transitionOf(action));
  const roots = each === undefined ? [action.act] : [each.arguments, each.act];
  const fn: ModelFunction<Alternatives> = {
    location,
    isBuiltIn,
    speculation: slots.hasSplitSet ? speculationIn(roots, [argument, ...replacements]) : undefined,
    keyOf: (alternatives) => [alternatives.length, ...alternatives.map(String).sort()].join(';'),
    textOf: (alternatives) =>
      joinAlternatives(alternatives.map((writes) => formatWrites(slots, writes))),
  };
  const run = (act: SystemAction['act'], reader: Reader): Alternatives => {
    // The cast is safe because this stands for a state of the action's own model.
    const result = act(stateFor(slots, reader) as never);
    if (result === false || result === undefined) return NO_STEPS;
    return validateAlternatives(location, result).map((changes) =>
      writesOf(slots, location, changes, reader),
    );
  };
  return splitAction(action, slots, calls.countsOf(location).wholeReads).map((act) => {
    // Creating these closures for each call would cost as much as a disabled action.
    let reader: Reader;
    const invoke = () => run(act, reader);
    const describeInput = () => formatModelValue(trackedState(slots, reader));
    return new MemoisedAction(label, components, (current) => {
      reader = current;
      return calls.call(fn, invoke, describeInput, reader.direct);
    });
  });
}
