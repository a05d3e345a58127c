import { getOrCreate } from '../../language/collections.ts';
import { UsageError } from '../../language/errors.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { redact } from '../../language/values/secrets.ts';
import {
  exceededBound,
  isIrrelevant,
  transitionSystemOf,
} from '../../search/semantics/configured-system.ts';
import type { StateJson, Transition } from '../../search/semantics/transition.ts';
import type { ModelState } from '../../search/semantics/transition-system.ts';

/** The complete state graph of a small model, for drawing with Graphviz. States within the bounds are numbered in breadth-first order. */
export interface StateGraph {
  readonly states: readonly StateJson[];
  /** The number of initial states, which come first. */
  readonly initial: number;
  /** Transitions that change the state. */
  readonly steps: readonly {
    readonly from: number;
    readonly to: number;
    readonly transition: Transition;
  }[];
}

/** Larger graphs cannot be read, and Graphviz needs minutes to lay them out. */
const MAX_STATES = 200;

/**
 * The state graph of a configuration, by the reference semantics.
 * @throws UsageError if it has more than 200 states
 */
export function referenceStateGraph(configuration: Configuration): StateGraph {
  const system = transitionSystemOf(configuration);
  const numbers = new Map<string, number>();
  const states: ModelState[] = [];
  const numberOf = (state: ModelState): number =>
    getOrCreate(numbers, system.key(state), () => {
      if (states.length === MAX_STATES)
        throw new UsageError(
          `a graph of more than ${MAX_STATES} states would be unreadable; choose a scope, or reduce the parameters and bounds with --set`,
        );
      return states.push(state) - 1;
    });
  const initial = new Set(system.initial.map(numberOf)).size;
  const steps: StateGraph['steps'][number][] = [];
  const omitted: Transition[] = [];
  for (let from = 0; from < states.length; from++)
    for (const { transition, target } of system.successors(states[from]!)) {
      if (exceededBound(configuration, target, system.view(target)) !== undefined) continue;
      if (isIrrelevant(configuration, transition)) {
        omitted.push(transition);
        continue;
      }
      const to = numberOf(target);
      if (to !== from) steps.push({ from, to, transition });
    }
  // A later state may have shown that such a step matters.
  if (omitted.some((step) => !isIrrelevant(configuration, step)))
    return referenceStateGraph(configuration);
  return redact({ states: states.map((state) => system.jsonOf(state)), initial, steps });
}
