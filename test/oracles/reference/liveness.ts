import type { ModelInstance } from '../../../checker/language/model/instance.ts';
import type { Subject } from '../../../checker/language/model/subject.ts';
import type { FairTerm } from '../../../checker/language/property/fairness.ts';
import {
  isLiveness,
  type Predicate,
  type Property,
} from '../../../checker/language/property/property.ts';
import type { Configuration } from '../../../checker/language/spec/configuration.ts';
import { FAULTS } from '../../../checker/language/spec/faults.ts';
import { type Json, stringifyJson } from '../../../checker/language/values/canonical.ts';
import type { ProcessId } from '../../../checker/language/values/process-id.ts';
import {
  exceededBound,
  transitionSystemOf,
} from '../../../checker/search/semantics/configured-system.ts';
import { casesOf } from '../../../checker/search/semantics/evaluate-predicate.ts';
import type { StateView } from '../../../checker/search/semantics/state-view.ts';
import type { Transition } from '../../../checker/search/semantics/transition.ts';
import type {
  ModelState,
  TransitionSystem,
} from '../../../checker/search/semantics/transition-system.ts';
import { decideSlowly, type Edge, type Problem } from '../../unit/search/liveness/brute-force.ts';
import { lowered } from './explorer.ts';

type Status = 'holds' | 'violated' | 'undecided';

/**
 * Decides the liveness properties of a configuration in the slow and obvious way; undefined if there are more than `maxStates` states.
 *
 * @param round if not 0, rising numbers begin again at 0 when all of them have reached it. It must be greater than their differences
 * in one state. This makes the model finite, with equivalent runs, except for strong fairness of single messages.
 */
export function statusesOf(
  configuration: Configuration,
  maxStates: number,
  round = 0,
  system: TransitionSystem = transitionSystemOf(configuration),
): readonly Status[] | undefined {
  const { properties } = configuration;
  if (properties.length === 0) return [];
  const goingRound: TransitionSystem = {
    ...system,
    initial: system.initial.map((state) => lowered(configuration, state, round)),
    successors: (state) =>
      system.successors(state).map(({ target, ...rest }) => ({
        ...rest,
        target: lowered(configuration, target, round),
      })),
  };
  const graph = graphOf(round === 0 ? system : goingRound, configuration, maxStates);
  if (graph === undefined) return undefined;
  return properties.map((property) => {
    const verdicts = problemsOf(graph, configuration, property).map(decideSlowly);
    if (verdicts.includes('violated')) return 'violated';
    return verdicts.includes('undecided') ? 'undecided' : 'holds';
  });
}

/** The same for one property. */
export const expectedOf = (
  configuration: Configuration,
  property: Property<Subject>,
  maxStates: number,
  round: number,
  system: TransitionSystem,
): Status | undefined =>
  statusesOf({ ...configuration, properties: [property] }, maxStates, round, system)?.[0];

/** The states of a model by their numbers, and the transitions that change a state. One that a bound prunes has no target. */
export interface Graph {
  readonly views: readonly StateView[];
  readonly roots: readonly number[];
  readonly steps: readonly {
    readonly from: number;
    readonly to: number | null;
    readonly transition: Transition;
    readonly choice: unknown;
    readonly draw: object | undefined;
  }[];
}

export function graphOf(
  system: TransitionSystem,
  configuration: Configuration,
  maxStates: number,
): Graph | undefined {
  const numbers = new Map<string, number>();
  const states: ModelState[] = [];
  const numberOf = (state: ModelState): number => {
    const key = system.key(state);
    const known = numbers.get(key);
    if (known !== undefined) return known;
    numbers.set(key, states.length);
    return states.push(state) - 1;
  };
  const roots = [...new Set(system.initial.map(numberOf))];
  const steps: Graph['steps'][number][] = [];
  for (const [from, here] of states.entries()) {
    if (states.length > maxStates) return undefined;
    for (const { transition, target, choice, draw } of system.successors(here)) {
      if (system.key(target) === system.key(here)) continue;
      const isCut = exceededBound(configuration, target, system.view(target)) !== undefined;
      steps.push({ from, to: isCut ? null : numberOf(target), transition, choice, draw });
    }
  }
  return { views: states.map((state) => system.view(state)), roots, steps };
}

/** One problem for each process or pair that the property is about, or one for the whole state. */
export function problemsOf(
  { views, roots, steps }: Graph,
  configuration: Configuration,
  { kind, predicate, trigger, fairness = [] }: Property<Subject>,
): readonly Problem[] {
  if (!isLiveness(kind) || kind === 'formula') throw new RangeError('a property of liveness');
  const classes: string[] = [];
  const strong: boolean[] = [];
  const classNumber = (name: string, isStrong: boolean) => {
    if (!classes.includes(name)) strong[classes.push(name) - 1] = isStrong;
    return classes.indexOf(name);
  };
  const edges = steps.map(({ from, to, transition, choice }): Edge => {
    const fair = fairness.flatMap(({ strength, terms }) =>
      terms
        .filter((term) => speaksOf(term, transition, configuration))
        .map((term) =>
          classNumber(`${strength} ${classOf(term, transition, choice)}`, strength === 'strong'),
        ),
    );
    return { from, to, classes: fair };
  });
  const verdictsOn = (asked: Predicate, state: StateView) =>
    [...casesOf(asked, { state })].map(({ verdict }) => verdict);
  const goals = views.map((state) => verdictsOn(predicate, state));
  const triggers = views.map((state) => (trigger ? verdictsOn(trigger, state) : [true]));
  const count = Math.max(goals[0]!.length, predicate.type === 'state' ? triggers[0]!.length : 0);
  return Array.from({ length: count }, (_, subject) => ({
    ...{ size: views.length, roots, edges, strong, operator: kind },
    met: goals.map((all) => (predicate.type === 'state' ? all[0] : all[subject]) === true),
    raised: triggers.map(
      (all) => (trigger === undefined || trigger.type === 'state' ? all[0] : all[subject]) === true,
    ),
  }));
}

/** Whether a term is about a transition. */
function speaksOf(term: FairTerm, transition: Transition, configuration: Configuration): boolean {
  const { model } = configuration;
  const { kind } = transition;
  if (typeof term === 'string')
    return hasAction(model, term)
      ? 'action' in transition && transition.action === term
      : isCalled(transition, term);
  if ('oneOf' in term) return term.oneOf.some((one) => speaksOf(one, transition, configuration));
  if ('eachChoice' in term) return speaksOf(term.eachChoice, transition, configuration);
  if ('anyStep' in term) return ![...FAULTS, 'lie', 'drift'].includes(kind);
  if ('environment' in term) return isCalled(transition, term.environment);
  if ('action' in term)
    return (
      'action' in transition &&
      transition.action === term.action &&
      (term.of === undefined || isAbout(transition, term.of, configuration))
    );
  if (
    model.kind !== 'protocol' ||
    (kind !== 'act' && kind !== 'timer' && kind !== 'deliver' && kind !== 'notice')
  )
    return false;
  return isOfRole(transition.process, term.role, model.processes);
}

/** Whether an action is taken for a member, or by a process, given by itself or by its role. */
function isAbout(transition: Transition, of: Json, { model }: Configuration): boolean {
  const asked = stringifyJson(of);
  if (transition.kind === 'action') return stringifyJson(transition.member ?? null) === asked;
  const process =
    model.kind === 'protocol' && 'process' in transition
      ? model.processes.find(({ id }) => String(id) === transition.process)
      : undefined;
  return [
    stringifyJson(process?.roleName ?? null),
    stringifyJson({ '#id': String(process?.id) }),
  ].includes(asked);
}

/** Whether a transition of the environment has a name. */
const isCalled = (transition: Transition, name: string): boolean =>
  !('action' in transition) &&
  (transition.kind === name ||
    (transition.kind === 'notice' && ['deliver', 'onDisconnect'].includes(name)) ||
    (transition.kind === 'timer' && name === `timer ${transition.timer}`) ||
    (transition.kind === 'deliver' && name === `receive ${transition.message.kind}`));

const hasAction = (model: ModelInstance, name: string): boolean =>
  model.kind === 'system' ||
  Object.values(model.roles).some(({ actions = {} }) => Object.hasOwn(actions, name));

const isOfRole = (
  process: string,
  role: string,
  processes: readonly { readonly id: ProcessId; readonly roleName: string }[],
): boolean => processes.some(({ id, roleName }) => String(id) === process && roleName === role);

/** The fairness class of a transition under a term: by process for the steps of a role, one for `oneOf`, else one for each transition. */
function classOf(term: FairTerm, transition: Transition, choice: unknown): string {
  const name = JSON.stringify(term);
  if (typeof term !== 'string' && 'eachChoice' in term)
    return `${name} ${JSON.stringify(transition)} ${String(choice)}`;
  if (typeof term !== 'string' && ('oneOf' in term || 'anyStep' in term)) return name;
  if (transition.kind === 'disconnect') return name;
  if (transition.kind === 'overtake') return `${name} ${transition.process}`;
  return typeof term !== 'string' && 'role' in term && 'process' in transition
    ? `${name} ${transition.process}`
    : `${name} ${stringifyJson({ ...transition, reconnected: null } as unknown as Json)}`;
}
