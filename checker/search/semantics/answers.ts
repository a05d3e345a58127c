/**
 * Samples the results of a model's functions and properties along short random walks. Purity checks compare two such samples to detect
 * hidden mutable state and nondeterminism.
 */

import type { Configuration } from '../../language/spec/configuration.ts';
import { stringifyForm } from '../../language/values/canonical.ts';
import { formatForm } from '../../language/values/format.ts';
import { randomNumbers } from '../../language/values/random-numbers.ts';
import { type Moment, reasonOf } from './judge.ts';
import { brokenBound, transitionSystemOf } from './system-of.ts';
import type { ModelState, Successor, TransitionSystem } from './transition-system.ts';
import { descriptionOf } from './transition-text.ts';

/** The result of a transition or a property in one state. */
export interface Answer {
  /** Equal exactly for equal results, also across programs. Instances of different classes with the same name and form count as equal. */
  readonly key: string;
  readonly text: () => string;
}

/** All results in one state: the target of each transition, and each property's reason for the state and the step to it. */
export interface Answers {
  readonly state: () => string;
  readonly answers: ReadonlyMap<string, Answer>;
}

/** The number of random walks from initial states. */
const WALKS = 3;
/** The number of states in each walk. */
const LENGTH = 8;

/**
 * Yields the results of a configured model and its properties along short random walks within the bounds. Equal results give equal walks.
 * @param origin a state to sample with one of its successors, instead of walking from the initial states
 * @param beforeState is called with each state before the model is evaluated in it
 */
export function* answersOf(
  configuration: Configuration,
  given: ModelState | undefined,
  first: (state: ModelState) => void = () => {},
): Generator<Answers, void, void> {
  const system = transitionSystemOf(configuration);
  const random = randomNumbers(1);
  if (given) return yield* answersFrom(configuration, system, given, 2, random, first);
  for (let walk = 0; walk < WALKS; walk++) {
    const start = system.initial[random(system.initial.length)];
    yield* answersFrom(configuration, system, start, LENGTH, random, first);
  }
}

/** Yields the results along a random walk of `length` states. */
function* answersFrom(
  configuration: Configuration,
  system: TransitionSystem,
  start: ModelState | undefined,
  length: number,
  random: (limit: number) => number,
  first: (state: ModelState) => void,
): Generator<Answers, void, void> {
  let state = start;
  let before: Omit<Moment, 'state'> = {
    isStart: start !== undefined && system.initial.includes(start),
  };
  for (let step = 0; step < length && state !== undefined; step++) {
    first(state);
    const here = answersIn(configuration, system, state, before);
    yield here;
    const { successors } = here;
    const at = random(successors.length);
    const next = [...successors.slice(at), ...successors.slice(0, at)].find(
      ({ target }) => brokenBound(configuration, target, system.view(target)) === undefined,
    );
    const isChanged = next !== undefined && system.key(next.target) !== system.key(state);
    before = isChanged ? { before: system.view(state), step: next.step } : {};
    state = next?.target;
  }
}

/** Evaluates all properties and transitions in a state. After an exception there are no successors. */
export function answersIn(
  { properties }: Configuration,
  system: TransitionSystem,
  state: ModelState,
  before: Omit<Moment, 'state'>,
): Answers & { readonly successors: readonly Successor[] } {
  const answers = new Map<string, Answer>();
  let successors: readonly Successor[] = [];
  const note = (question: string, key: string, text: () => string) => {
    const other = answers.get(question);
    answers.set(question, {
      key: other === undefined ? key : `${other.key} ${key}`,
      text: other === undefined ? text : () => `${other.text()} or ${text()}`,
    });
  };
  try {
    for (const property of properties) {
      const reason =
        reasonOf(property, { ...before, state: system.view(state) }) ?? 'nothing to say';
      note(`property "${property.name}"`, reason, () => reason);
    }
    successors = system.successors(state);
    for (const { transition, target } of successors) {
      const form = system.form(target);
      // An action's description may contain values, whose fields are ordered differently in another run of the program.
      const isTold = transition.kind === 'action' && transition.words !== undefined;
      const question = isTold ? transition.action : descriptionOf(transition);
      note(question, stringifyForm(form), () => formatForm(form));
    }
  } catch (error) {
    note('an exception', String(error), () => String(error));
  }
  return { state: () => formatForm(system.form(state)), answers, successors };
}
