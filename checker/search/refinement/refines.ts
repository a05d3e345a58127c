/** The public `refines` property, which checks that a model implements a simpler, abstract system. */

import { ModelError } from '../../language/errors.ts';
import { Declaration } from '../../language/findings/declaration.ts';
import type { SystemInstance } from '../../language/model/instance.ts';
import { aModel } from '../../language/model/model.ts';
import {
  type ParameterValue,
  parameterOf,
  parseParameter,
} from '../../language/model/parameters.ts';
import type { Subject } from '../../language/model/subject.ts';
import type { System } from '../../language/model/system.ts';
import type { Fairness } from '../../language/property/fairness.ts';
import {
  FAIRNESS_OPTION,
  fairnessOf,
  type ParameterisedProperty,
  type Refinement,
} from '../../language/property/property.ts';
import {
  aFunction,
  aString,
  fields,
  optional,
  validateArguments,
} from '../../language/validators.ts';
import { definedBy } from '../../language/values/wrappers.ts';
import { validateFairnessTerms } from '../semantics/fairness-class.ts';
import { abstractFairnessFormula } from './abstract-fairness.ts';

interface RefinementDefinition<S extends Subject, Parameters, State, AbstractParameters> {
  /** The parameters of the abstract system, from those of the model. Default: the abstract system's own defaults. */
  readonly parameters?: (parameters: Parameters) => Partial<NoInfer<AbstractParameters>>;
  /** The refinement mapping: the abstract state that a state of the model stands for. */
  readonly map: (view: S['view'], world: S['world']) => NoInfer<State>;
  /** The fairness conditions of the abstract system that every fair execution of the model must preserve. Default: none */
  readonly keeps?: Fairness | readonly Fairness[];
  /** The fairness of the model that is assumed when checking `keeps`. */
  readonly fairness?: Fairness | readonly Fairness[];
}

/**
 * Requires the model to implement an abstract state-machine model. Each initial state must map to an abstract initial state, and each
 * step must either match an abstract action or leave the abstract state unchanged. See Abadi and Lamport, "The Existence of Refinement
 * Mappings". If a role has another name in the abstract model, `id.as(role)` converts its ids.
 *
 * ```ts
 * refines('it refines consensus', consensus, { map: (_, { history }) => ({ chosen: chosenIn(history) }) })
 * ```
 *
 * @param name the name of the property in reports and variants
 * @param abstract the result of `system`
 * @param definition `map(state, world)` computes the abstract state. `parameters` computes the abstract model's parameters from those of
 * the model; without it, their defaults apply. `keeps` is a fairness condition on the abstract model, and `fairness` is what you assume
 * of the model to establish it.
 */
export const refines = <S extends Subject, Parameters, State extends object, AbstractParameters>(
  name: string,
  abstract: System<State, AbstractParameters>,
  definition: RefinementDefinition<S, Parameters, State, AbstractParameters>,
): ParameterisedProperty<S, Parameters> => {
  validateArguments(`refines ${JSON.stringify(name)}`, REFINEMENT, { name, abstract, definition });
  const { parameters, map, keeps, fairness } = definition;
  const refinementAt = (values: Parameters): Refinement => ({
    type: 'refinement',
    abstract: instantiateAbstract(abstract, parameters?.(values) ?? {}),
    // A spec only accepts properties of its own model, so the types of the map's arguments can be erased.
    map: map as Refinement['map'],
  });
  const declaration = new Declaration();
  const steps: ParameterisedProperty<S, Parameters> = {
    kind: 'refinement',
    name,
    withParameters: (values) => ({
      kind: 'refinement',
      name,
      predicate: refinementAt(values),
      declaration,
    }),
  };
  if (keeps === undefined) {
    if (fairness === undefined) return steps;
    throw new ModelError(
      `refines ${JSON.stringify(name)}: fairness has no effect without keeps. Use keeps to state which fairness conditions of the abstract system the model must preserve.`,
    );
  }
  const preservedFairness = fairnessOf('refines', name, { fairness: keeps });
  const assumedFairness = fairnessOf('refines', name, fairness === undefined ? {} : { fairness });
  const fairnessName = `${name}: fairness`;
  return {
    ...steps,
    companion: {
      kind: 'formula',
      name: fairnessName,
      withParameters: (values) => {
        const refinement = refinementAt(values);
        validateFairnessTerms(refinement.abstract, [
          { name: fairnessName, fairness: preservedFairness },
        ]);
        const formula = abstractFairnessFormula(refinement, preservedFairness);
        return {
          kind: 'formula',
          name: fairnessName,
          declaration,
          predicate: {
            type: 'formula',
            formula: definedBy(formula, preservedFairness),
            refinement,
          },
          fairness: assumedFairness,
        };
      },
    },
  };
};

const REFINEMENT = {
  name: aString,
  abstract: aModel('system'),
  definition: fields({
    map: aFunction,
    parameters: optional(aFunction),
    keeps: FAIRNESS_OPTION,
    fairness: FAIRNESS_OPTION,
  }),
};

/** The abstract system with some parameters overridden, and defaults for the others. */
function instantiateAbstract<State, Parameters>(
  { parameters, instantiate }: System<State, Parameters>,
  overrides: object,
): SystemInstance {
  // The type of `refines` ensures that `overrides` has only parameter values.
  const overridden: ReadonlyMap<string, ParameterValue> = new Map(Object.entries(overrides));
  const values = Object.entries(parameters).map(([name, declaration]) => {
    const parameter = parameterOf(declaration);
    const value = overridden.get(name) ?? parameter.default;
    return [name, parseParameter(name, parameter, value)] as const;
  });
  return instantiate(Object.fromEntries(values));
}
