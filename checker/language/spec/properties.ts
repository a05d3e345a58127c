/** Normalises the `properties` of a spec, which may be nested arrays or a function of the parameters, to a flat list. */

import { ModelError } from '../errors.ts';
import type { Model } from '../model/model.ts';
import { parameterOf } from '../model/parameters.ts';
import type { Rules } from '../model/rules.ts';
import type { Subject } from '../model/subject.ts';
import type { Declared } from '../property/property.ts';
import { validateArguments } from '../validators.ts';
import { PROPERTIES } from './validate-fields.ts';

/** An element may be an array: one made with `map` keeps its types there, but not after `...`. */
export type DeclaredProperties<S extends Subject, Parameters> = readonly (
  | Declared<S, Parameters>
  | readonly Declared<S, Parameters>[]
)[];

type All<S extends Subject, Parameters> = readonly Declared<S, Parameters>[];

/**
 * The properties of a spec. If a function returns them, it is called with the default parameters for their names, and again for each
 * choice of parameters.
 * @throws ModelError if the function returns something else
 */
export function propertiesOf<S extends Subject, Parameters>(
  spec: string,
  { parameters }: Model<S, Parameters, Rules>,
  declared:
    | DeclaredProperties<S, Parameters>
    | ((parameters: Parameters) => DeclaredProperties<S, Parameters>),
): All<S, Parameters> {
  if (typeof declared !== 'function') return flat(declared);
  const made = new WeakMap<object, All<S, Parameters>>();
  const at = (values: Parameters): All<S, Parameters> => {
    const known = made.get(Object(values));
    if (known !== undefined) return known;
    const result = declared(values);
    validateArguments(spec, { properties: PROPERTIES }, { properties: result });
    made.set(Object(values), flat(result));
    return flat(result);
  };
  const defaults = Object.entries(parameters).map(([name, one]) => [
    name,
    parameterOf(one).default,
  ]);
  // The types of the parameters are made from these declarations.
  const first = at(Object.fromEntries(defaults) as Parameters);
  return first.map(({ kind, name }, number) => ({
    kind,
    name,
    at: (values, model) => {
      const all = at(values);
      const one = all[number];
      if (one?.name !== name || one.kind !== kind || all.length !== first.length)
        throw new ModelError(
          'properties must return the same names in the same order for all parameter values. Test the parameter inside the predicate instead.',
        );
      return 'at' in one ? one.at(values, model) : one;
    },
  }));
}

/** Arrays may be nested more deeply than their type says. */
const flat = <S extends Subject, Parameters>(
  declared: DeclaredProperties<S, Parameters>,
): All<S, Parameters> =>
  (declared.flat(Number.POSITIVE_INFINITY) as All<S, Parameters>).flatMap((one) =>
    'also' in one && one.also !== undefined ? [one, one.also] : [one],
  );
