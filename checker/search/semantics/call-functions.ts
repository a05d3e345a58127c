import { mapValues } from '../../language/collections.ts';
import { ignoringErrors } from '../../language/errors.ts';
import type { ModelInstance } from '../../language/model/instance.ts';
import { definitionOf } from '../../language/model/mutable/pure-role.ts';
import { type Wrap, wrapModelFunctions } from '../../language/model/transform.ts';
import { type Predicate, predicatesOf } from '../../language/property/property.ts';
import { wrapPredicate, wrapProperty } from '../../language/property/wrap-predicates.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import type { AnyFunction } from '../../language/values/wrappers.ts';
import { checkDeadline } from '../limits/deadline.ts';
import { transitionSystemOf } from './configured-system.ts';
import { casesOf, type PredicateInput } from './evaluate-predicate.ts';
import type { ModelState } from './transition-system.ts';

/** Returns the wrapper for the model's functions, or for those of one predicate of the property with this name. */
export type WrapFor = (property?: string, predicate?: Predicate) => Wrap;

/**
 * Calls the functions of a model and its properties in some states and on the steps from them, through wrappers. Diagnostics use this to
 * observe the user's code after a search, without slowing down the search itself.
 */
export function callFunctions(
  configuration: Configuration,
  states: readonly ModelState[],
  wrapFor: WrapFor,
): void {
  const model = wrapHistory(wrapModelFunctions(configuration.model, wrapFor()), wrapFor());
  const system = transitionSystemOf({ ...configuration, model });
  const predicates = configuration.properties.flatMap((property) =>
    predicatesOf(property).map((predicate) =>
      wrapPredicate(predicate, wrapperOfProperty(property.name, wrapFor)),
    ),
  );
  const stepPredicates = predicates.filter(({ type }) => STEP_PREDICATES.includes(type));
  // Functions may fail in states outside the bounds, and the search reports the exceptions within them.
  const evaluate = (selected: readonly Predicate[], input: PredicateInput) => {
    for (const predicate of selected) ignoringErrors(() => [...casesOf(predicate, input)]);
  };
  const viewOf = (state: ModelState) => {
    checkDeadline();
    return system.view(state);
  };
  for (const state of states) {
    const before = viewOf(state);
    evaluate(predicates, { state: before });
    ignoringErrors(() => {
      for (const { target, step } of system.successors(state))
        evaluate(stepPredicates, { state: viewOf(target), before, step });
    });
  }
}

const wrapperOfProperty =
  (name: string, wrapFor: WrapFor) =>
  <Fn extends AnyFunction>(fn: Fn, predicate: Predicate): Fn =>
    wrapFor(name, predicate)(`property "${name}"`, fn);

/** Wraps every function that gets a part of a state. Mutable roles are left out, because they get copies of their own. */
export function wrapUserFunctions(configuration: Configuration, wrapFor: WrapFor): Configuration {
  const { model, properties, bounds } = configuration;
  const wrap = wrapFor();
  const withRoles = wrapModelFunctions(model, (name, fn, _, role = '') =>
    model.roles[role] && definitionOf(model.roles[role]) ? fn : wrap(name, fn),
  );
  return {
    ...configuration,
    model: wrapRecord(wrapHistory(withRoles, wrap), wrap),
    properties: properties.map((one) => wrapProperty(one, wrapperOfProperty(one.name, wrapFor))),
    bounds: bounds.map((bound) => {
      const { name, measure } = bound;
      if (!('compute' in measure)) return bound;
      // The wrapper has the type of the function.
      const compute = wrap(`bound ${name}`, measure.compute) as () => number;
      return { ...bound, measure: { ...measure, compute } };
    }),
  };
}

/**
 * Also wraps the observers of a model's history. The function that records their events is not wrapped, since it may belong to
 * Holds.
 */
function wrapHistory(model: ModelInstance, wrap: Wrap): ModelInstance {
  if (model.history === undefined) return model;
  const observers = mapValues(
    model.history.observers,
    (fn, role) => fn && wrap(`history note of role ${role}`, fn),
  );
  return { ...model, history: { ...model.history, observers } };
}

function wrapRecord(model: ModelInstance, wrap: Wrap): ModelInstance {
  if (model.history === undefined || model.history.isBuiltIn) return model;
  const record = wrap('history record', model.history.record);
  return { ...model, history: { ...model.history, record } };
}

const STEP_PREDICATES: readonly Predicate['type'][] = ['transition', 'step', 'refinement'];
