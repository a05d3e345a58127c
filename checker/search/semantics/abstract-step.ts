/** Refinement checking for single steps: maps the model's states to an abstract system, and finds the action that matches each step. */

import { filterEntries } from '../../language/collections.ts';
import type { Refinement } from '../../language/property/property.ts';
import { areEqualJson } from '../../language/values/canonical.ts';
import { formatJson, joinNames } from '../../language/values/format.ts';
import { jsonOfSystemState, transitionOf, validateAlternatives } from './state-machine.ts';
import type { StateJson, Transition } from './transition.ts';
import { briefDescriptionOf } from './transition-text.ts';

/** An action of an abstract system. */
type AbstractAction = Extract<Transition, { readonly kind: 'action' }>;

/**
 * The effect of a step of the model on the abstract system. A change without `transition` matches no action, and violates the refinement.
 */
export type AbstractStep =
  | 'stutters'
  | {
      readonly transition?: AbstractAction;
      /** The fields that changed, with their new values. */
      readonly changed: StateJson;
    };

/** The arguments of a refinement mapping. */
export interface MappingInput {
  readonly view: unknown;
  readonly world: unknown;
}

/** The result of a map or an abstract action that is not defined on a pruned step. Such a step is always allowed. */
export const UNMAPPED = Object.freeze({ 'not defined beyond the bounds': true });

export const applyChanges = (state: object, changes: object): object =>
  changes === UNMAPPED ? UNMAPPED : { ...state, ...changes };

/** The maximum number of actions or states that a reason lists. */
const MAX_LISTED = 6;

/** The abstract state to which a state is mapped, as plain data. */
export const abstractJson = ({ map }: Refinement, { view, world }: MappingInput): StateJson =>
  jsonOfSystemState(map(view, world));

/** Finds the action of the abstract system that matches a step of the model. */
export function findAbstractStep(
  refinement: Refinement,
  before: MappingInput,
  after: MappingInput,
): AbstractStep {
  const from = abstractJson(refinement, before);
  const to = abstractJson(refinement, after);
  if (areEqualJson(from, to) || areEqualJson(to, UNMAPPED)) return 'stutters';
  const enabled = enabledAbstractSteps(refinement, before);
  const match = enabled.find((step) => areEqualJson(step.target, to));
  if (!match && enabled.some((step) => areEqualJson(step.target, UNMAPPED))) return 'stutters';
  return { ...(match && { transition: match.transition }), changed: changedSlots(from, to) };
}

/** The top-level entries (slots) of a state that are new or have another value than before. */
export const changedSlots = (before: StateJson, after: StateJson): StateJson =>
  filterEntries(after, ([slot, json]) => !areEqualJson(before[slot], json));

/** Why an initial state is not mapped to an initial state of the abstract system; undefined if it is. */
export function checkInitialRefinement(
  refinement: Refinement,
  state: MappingInput,
): string | undefined {
  const { name, initial } = refinement.abstract;
  const json = abstractJson(refinement, state);
  const starts = initial.map(jsonOfSystemState);
  if (starts.some((start) => areEqualJson(start, json))) return undefined;
  return `${name} does not start in ${formatJson(json)}, but in ${formatAlternatives(starts.map(formatJson))}`;
}

/** Why the abstract system cannot take a step; undefined if it can. */
export function checkStepRefinement(
  refinement: Refinement,
  before: MappingInput,
  after: MappingInput,
): string | undefined {
  const step = findAbstractStep(refinement, before, after);
  if (step === 'stutters' || step.transition !== undefined) return undefined;
  const { name } = refinement.abstract;
  const [from, to] = [before, after].map((input) => formatJson(abstractJson(refinement, input)));
  const actions = enabledAbstractSteps(refinement, before).map(({ transition }) =>
    briefDescriptionOf(transition),
  );
  const rest =
    actions.length === 0 ? 'nothing is possible' : `it can only ${formatAlternatives(actions)}`;
  return `no action of ${name} leads from ${from} to ${to}; there ${rest}`;
}

/** The actions that are enabled in the abstract state, with their target states. */
export const enabledAbstractSteps = (
  { abstract, map }: Refinement,
  { view, world }: MappingInput,
): readonly { readonly transition: AbstractAction; readonly target: StateJson }[] => {
  const state = map(view, world);
  return abstract.actions.flatMap((action) =>
    validateAlternatives(
      `${abstract.name}: action "${action.name}"`,
      action.act(state as never),
    ).map((changes) => ({
      transition: transitionOf(action),
      target: jsonOfSystemState(applyChanges(state, changes)),
    })),
  );
};

const formatAlternatives = (items: readonly string[]): string =>
  joinNames([...new Set(items)], 'disjunction', MAX_LISTED);
