/**
 * Samples the results of a model's functions and properties along short random walks. Purity checks compare two such samples to detect
 * hidden mutable state and nondeterminism.
 */

import { InternalError } from '../../language/errors.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { stringifyJson } from '../../language/values/canonical.ts';
import { formatJson } from '../../language/values/format.ts';
import { randomNumbers } from '../../language/values/random-numbers.ts';
import { exceededBound, transitionSystemOf } from './configured-system.ts';
import { type PredicateInput, reasonOf } from './evaluate-predicate.ts';
import type { Transition } from './transition.ts';
import type { ModelState, Successor, TransitionSystem } from './transition-system.ts';
import { descriptionOf } from './transition-text.ts';

/** The result of a transition or a property in one state. */
export interface SampledResult {
  /** Equal exactly for equal results, also across programs. Instances of different classes with the same name and fields count as equal. */
  readonly key: string;
  readonly format: () => string;
  /** The step that has this result, unless it is that of a property. */
  readonly transition: Transition | undefined;
}

/** All results in one state: the target of each transition, and each property's reason for the state and the step to it. */
export interface StateResults {
  readonly state: () => string;
  readonly results: ReadonlyMap<string, SampledResult>;
}

/** The number of random walks from initial states. */
const WALK_COUNT = 3;
/** The number of states in each walk. */
const WALK_LENGTH = 8;

/**
 * Yields the results of a configured model and its properties along short random walks within the bounds. Equal results give equal walks.
 * @param origin a state to sample with one of its successors, instead of walking from the initial states
 * @param beforeState is called with each state before the model is evaluated in it
 */
export function* sampleResults(
  configuration: Configuration,
  origin: ModelState | undefined,
  beforeState: (state: ModelState) => void = () => {},
): Generator<StateResults, void, void> {
  const system = transitionSystemOf(configuration);
  const random = randomNumbers(1);
  if (origin) return yield* sampleWalk(configuration, system, origin, 2, random, beforeState);
  for (let walk = 0; walk < WALK_COUNT; walk++) {
    const start = system.initial[random(system.initial.length)];
    yield* sampleWalk(configuration, system, start, WALK_LENGTH, random, beforeState);
  }
}

/** Yields the results along a random walk of `length` states. */
function* sampleWalk(
  configuration: Configuration,
  system: TransitionSystem,
  start: ModelState | undefined,
  length: number,
  random: (limit: number) => number,
  beforeState: (state: ModelState) => void,
): Generator<StateResults, void, void> {
  let state = start;
  let before: Omit<PredicateInput, 'state'> = {
    isStart: start !== undefined && system.initial.includes(start),
  };
  for (let step = 0; step < length && state !== undefined; step++) {
    beforeState(state);
    const current = evaluateState(configuration, system, state, before);
    yield current;
    const { successors } = current;
    const offset = random(successors.length);
    const next = [...successors.slice(offset), ...successors.slice(0, offset)].find(
      ({ target }) => exceededBound(configuration, target, system.view(target)) === undefined,
    );
    const isChanged = next !== undefined && system.key(next.target) !== system.key(state);
    before = isChanged ? { before: system.view(state), step: next.step } : {};
    state = next?.target;
  }
}

/** Evaluates all properties and transitions in a state. After an exception there are no successors. */
function evaluateState(
  { properties }: Configuration,
  system: TransitionSystem,
  state: ModelState,
  before: Omit<PredicateInput, 'state'>,
): StateResults & { readonly successors: readonly Successor[] } {
  const results = new Map<string, SampledResult>();
  let successors: readonly Successor[] = [];
  const record = (label: string, key: string, format: () => string, transition?: Transition) => {
    const previous = results.get(label);
    results.set(label, {
      transition,
      key: previous === undefined ? key : `${previous.key} ${key}`,
      format: previous === undefined ? format : () => `${previous.format()} or ${format()}`,
    });
  };
  try {
    for (const property of properties) {
      const reason =
        reasonOf(property, { ...before, state: system.view(state) }) ?? 'nothing to say';
      record(`property "${property.name}"`, reason, () => reason);
    }
    successors = system.successors(state);
    for (const { transition, target } of successors) {
      const json = system.jsonOf(target);
      // An action's description may contain values, whose fields are ordered differently in another run of the program.
      const hasDescription = transition.kind === 'action' && transition.words !== undefined;
      const label = hasDescription ? transition.action : descriptionOf(transition);
      record(label, stringifyJson(json), () => formatJson(json), transition);
    }
  } catch (error) {
    if (error instanceof InternalError) throw error;
    record('an exception', String(error), () => String(error));
  }
  return { state: () => formatJson(system.jsonOf(state)), results, successors };
}
