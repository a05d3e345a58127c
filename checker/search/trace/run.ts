/** Executions of a model in the reference semantics, and how to find one that follows a list of transitions. Traces are built from them. */

import type { ProcessTrace } from '../../language/property/property.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { uniqueBy } from '../../language/values/sort-by-key.ts';
import { checkDeadline } from '../engine/limits/deadline.ts';
import { exceededBound, transitionSystemOf } from '../semantics/configured-system.ts';
import type { StateView } from '../semantics/state-view.ts';
import type { Transition } from '../semantics/transition.ts';
import type { ModelState, Successor, TransitionSystem } from '../semantics/transition-system.ts';
import { descriptionOf, transitionKey } from '../semantics/transition-text.ts';
import type { Path } from './trace.ts';

/** A run of a model: an initial state, and the successor taken at each step. */
export interface Run {
  readonly system: TransitionSystem;
  readonly start: ModelState;
  readonly steps: readonly Successor[];
}

/** The step at which no run can follow a list of transitions. */
export interface DeadEnd {
  /** The number of the step, from 1. */
  readonly number: number;
  /** The executions that end with the expected transition, but in an unexpected state. */
  readonly choices: readonly Run[];
  /** If there are no such runs: why the transition is not possible. */
  readonly obstacle: string;
}

/** A state, with the transition by which a search reached it. */
export interface Arrival {
  readonly state: ModelState;
  readonly view: StateView;
  readonly incoming?: { readonly from: Arrival; readonly successor: Successor };
}

/** The run by which a search reached a state. */
export function runTo(system: TransitionSystem, end: Arrival): Run {
  const steps: Successor[] = [];
  let from = end;
  for (; from.incoming !== undefined; from = from.incoming.from)
    steps.push(from.incoming.successor);
  return { system, start: from.state, steps: steps.reverse() };
}

/** The states of a run, the initial one first. */
export const statesOf = ({ start, steps }: Run): readonly ModelState[] => [
  start,
  ...steps.map(({ target }) => target),
];

/** The last state of a run. */
export const endOf = ({ start, steps }: Run): ModelState => steps.at(-1)?.target ?? start;

/** A run as predicates with a history see it: the initial local states, and the steps of processes. */
export const pastOf = ({ system, start, steps }: Run): ProcessTrace => ({
  start: system.view(start).locals,
  steps: steps.flatMap(({ step }, index) =>
    step === undefined ? [] : [{ ...step, number: index + 1 }],
  ),
});

/** A run in the form in which engines return it. */
export const pathOf = ({ system, start, steps }: Run): Path => ({
  initial: system.form(start),
  steps: steps.map(({ transition, target }) => ({ transition, state: system.form(target) })),
});

/** The runs without steps, one for each initial state. */
export function startsOf(configuration: Configuration): readonly Run[] {
  const system = transitionSystemOf(configuration);
  return system.initial.map((start) => ({ system, start, steps: [] }));
}

/** A run that `follow` extends in place, because copying its steps each time would take quadratic time. */
interface GrowingRun extends Run {
  readonly steps: Successor[];
}

/** A possible next step of a run. */
interface Extension {
  readonly run: GrowingRun;
  readonly step: Successor;
}

/**
 * Finds the executions that take these transitions within the bounds. There are several only if their last states look the same in a trace,
 * as Records of two classes with one name do.
 * @param fits whether the execution's last step, at `index`, is the expected one. It must not retain the execution, which is mutated
 */
export function follow(
  configuration: Configuration,
  starts: readonly Run[],
  transitions: readonly Transition[],
  fits: (run: Run, index: number) => boolean,
): readonly Run[] | DeadEnd {
  let runs: readonly GrowingRun[] = starts.map((run) => ({ ...run, steps: [...run.steps] }));
  for (const [index, transition] of transitions.entries()) {
    const possible = runs.flatMap((run) => extensionsBy(run, transition));
    const allowed = possible.filter((one) => boundAfter(configuration, one) === undefined);
    const fitting = allowed.filter(({ run, step }) => {
      checkDeadline();
      run.steps.push(step);
      const isFitting = fits(run, index);
      run.steps.pop();
      return isFitting;
    });
    if (fitting.length === 0) {
      const obstacle = obstacleTo(configuration, runs[0]!, transition, possible[0]);
      return {
        number: index + 1,
        choices: allowed.map(({ run, step }) => after(run, step)),
        obstacle,
      };
    }
    // One run is kept for each last state, so that their number does not grow with their length.
    runs = extended(
      fitting.length === 1
        ? fitting
        : uniqueBy(fitting, ({ run, step }) => run.system.key(step.target)),
    );
  }
  return runs;
}

/** Applies extensions, which are grouped by execution. The last of a group mutates the execution, and the others copy it. */
const extended = (all: readonly Extension[]): readonly GrowingRun[] =>
  all.map(({ run, step }, at) => {
    const own = all[at + 1]?.run === run ? { ...run, steps: [...run.steps] } : run;
    own.steps.push(step);
    return own;
  });

/** A copy of a run with one more step. */
export const after = (run: Run, successor: Successor): Run => ({
  ...run,
  steps: [...run.steps, successor],
});

/** One extension for each successor that the transition leads to. */
function extensionsBy(run: GrowingRun, transition: Transition): readonly Extension[] {
  const expected = transitionKey(transition);
  return run.system
    .successors(endOf(run))
    .filter(({ transition: { kind } }) => kind === transition.kind)
    .filter((successor) => transitionKey(successor.transition) === expected)
    .map((step) => ({ run, step }));
}

const boundAfter = (configuration: Configuration, { run, step: { target } }: Extension) =>
  configuration.bounds.length === 0
    ? undefined
    : exceededBound(configuration, target, run.system.view(target));

/**
 * Why a transition cannot be taken at the end of a run: a bound, or the transitions that are possible instead.
 * @param pruned an extension by the transition, if there is one that exceeds a bound
 */
function obstacleTo(
  configuration: Configuration,
  run: Run,
  transition: Transition,
  cut: Extension | undefined,
): string {
  const bound = cut && boundAfter(configuration, cut);
  if (bound !== undefined) return `it would exceed the bound ${bound.name}=${bound.limit}`;
  const process = 'process' in transition ? transition.process : undefined;
  const possible = run.system
    .successors(endOf(run))
    .map((successor) => successor.transition)
    .filter((one) => process === undefined || ('process' in one && one.process === process));
  const texts = [...new Set(possible.map(descriptionOf))];
  return `${process ?? 'the model'} can do ${texts.length === 0 ? 'nothing' : `only this: ${texts.join('; ')}`}`;
}
