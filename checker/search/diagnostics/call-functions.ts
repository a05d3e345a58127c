import { mapValues } from '../../language/collections.ts';
import { ignoringErrors } from '../../language/errors.ts';
import type { ModelInstance } from '../../language/model/instance.ts';
import { type Wrap, wrapModelFunctions } from '../../language/model/transform.ts';
import { type Predicate, predicatesOf } from '../../language/property/property.ts';
import { wrapPredicate } from '../../language/property/wrap-predicates.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { checkDeadline } from '../limits/deadline.ts';
import { transitionSystemOf } from '../semantics/configured-system.ts';
import { casesOf, type PredicateInput } from '../semantics/evaluate-predicate.ts';
import type { StateView } from '../semantics/state-view.ts';
import type { ModelState } from '../semantics/transition-system.ts';

/**
 * Calls the functions of a model and its properties in some states and on the steps from them, through wrappers. Diagnostics use this to
 * observe the user's code after a search, without slowing down the search itself.
 * @param wrapFor returns the wrapper for the model's functions, or for those of the property with this name
 * @param onState is called with each state before the predicates are
 */
export function callFunctions(
  configuration: Configuration,
  states: readonly ModelState[],
  wrapFor: (property?: string) => Wrap,
  onState: (view: StateView) => void = () => {},
): void {
  const model = wrapHistory(wrapModelFunctions(configuration.model, wrapFor()), wrapFor());
  const system = transitionSystemOf({ ...configuration, model });
  const predicates = configuration.properties.flatMap((property) =>
    predicatesOf(property).map((predicate) =>
      wrapPredicate(predicate, (fn) => wrapFor(property.name)(`property "${property.name}"`, fn)),
    ),
  );
  const stepPredicates = predicates.filter(({ type }) => STEP_PREDICATES.includes(type));
  // Functions may fail in states outside the bounds, and the search reports the exceptions within them.
  const evaluate = (selected: readonly Predicate[], input: PredicateInput) => {
    for (const predicate of selected) ignoringErrors(() => [...casesOf(predicate, input)]);
  };
  const viewOf = (state: ModelState) => {
    checkDeadline();
    const view = system.view(state);
    onState(view);
    return view;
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

const STEP_PREDICATES: readonly Predicate['type'][] = ['transition', 'step', 'refinement'];
