/** Collects what a spec guarantees from its declaration alone, so that a change is reported even if the checks fail. */

import { inspect } from 'node:util';
import { fromKeys, getOrCreate } from '../../../language/collections.ts';
import type { SystemAction } from '../../../language/model/instance.ts';
import { definitionOf } from '../../../language/model/mutable/pure-role.ts';
import { UNLIMITED } from '../../../language/model/parameters.ts';
import type { Subject } from '../../../language/model/subject.ts';
import type { Fairness } from '../../../language/property/fairness.ts';
import type { Formula } from '../../../language/property/formula.ts';
import type { Predicate, Property } from '../../../language/property/property.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { ROLE_FIELDS } from '../../../language/spec/environment.ts';
import { isAmong } from '../../../language/spec/faults.ts';
import type { Spec } from '../../../language/spec/spec.ts';
import { userDefinitionOf } from '../../../language/values/wrappers.ts';
import type { Guarantees } from '../../../output/report/spec-results.ts';
import { digestOf } from './digest.ts';

/**
 * Call it before any search, which may change the variables that properties read.
 * @param scopes the configurations of all scopes of the spec
 */
export function guaranteesOf(spec: Spec, scopes: readonly Configuration[]): Guarantees {
  const { capacity, equalMessages, ignored, partitions } = spec.choices;
  const connections = [spec.choices.connections].flat().sort().join(', ') || 'none';
  const limit = capacity === Infinity ? UNLIMITED : capacity;
  const network = { capacity: limit, connections, equalMessages, ignored, partitions };
  return {
    scopes: scopes.map(({ scope = null, parameters }) => ({ name: scope, parameters })),
    network: spec.model.kind === 'protocol' ? network : undefined,
    properties: spec.properties.map(({ name, kind }, index) => {
      const digests = scopes.map(({ properties }) => digestOfProperty(properties[index]!));
      return { name, kind, digest: [...new Set(digests)].sort().join(' ') };
    }),
    variants: Object.keys(spec.variants).map((name) => ({ name })),
    definitions: definitionsOf(spec, scopes),
    exemptions: exemptionsOf(spec, scopes),
  };
}

/** Scopes share the properties that do not depend on parameters. */
const digests = new WeakMap<object, string>();

const digestOfProperty = (property: Property<Subject>): string =>
  getOrCreate(digests, property, () => {
    const { kind, predicate, trigger, fairness = [], atEnd } = property;
    const conditions = [atEnd ?? predicateParts(predicate), trigger && predicateParts(trigger)];
    return digestOf([kind, conditions, fairnessParts(fairness)]);
  });

/** The order and the grouping of fairness assumptions mean nothing. */
const fairnessParts = (fairness: readonly Fairness[]): readonly string[] =>
  fairness.flatMap(({ strength, terms }) => terms.map((term) => digestOf([strength, term]))).sort();

function predicateParts(predicate: Predicate): unknown {
  if (predicate.type === 'refinement') {
    const { initial, actions } = predicate.abstract;
    return [predicate.map, initial, actions.map(actionParts)];
  }
  if (predicate.type !== 'formula')
    return [predicate.type, 'role' in predicate && predicate.role, predicate.holds];
  // The formula of a refinement is defined by the fairness that it must keep.
  const { formula, refinement } = predicate;
  return refinement ? [predicateParts(refinement), formula] : formulaParts(formula);
}

const actionParts = ({ name, argument, act, each }: SystemAction): unknown =>
  each ? [name, each.arguments, each.act] : [name, argument, act];

function formulaParts(formula: Formula): unknown {
  if ('predicate' in formula) return [formula.operator, formula.expected, formula.predicate.holds];
  const operands = 'operand' in formula ? [formula.operand] : formula.operands;
  return [formula.operator, operands.map(formulaParts)];
}

/** The functions beside the properties that decide what is checked. */
function definitionsOf(spec: Spec, scopes: readonly Configuration[]): Guarantees['definitions'] {
  const { model, bounds, replaces, variants } = spec;
  const history = userDefinitionOf(model);
  return [
    ...Object.entries(bounds)
      .filter(([name]) => !model.bounds?.[name])
      .map(([name, { measure }]) => ({ name: `bounds.${name}`, digest: digestOf(measure) })),
    { name: 'rules', digest: digestOf(replaces) },
    ...(history === model ? [] : [{ name: 'history', digest: digestOf(history) }]),
    ...Object.entries(scopes[0]?.model.roles ?? {}).flatMap(([name, role]) => {
      const view = definitionOf(role)?.view;
      return view === undefined ? [] : [{ name: `${name}.view`, digest: digestOf(view) }];
    }),
    ...Object.entries(variants).map(([name, { violates, set, replaces, lostFields }]) => ({
      name: `variants.${name}`,
      digest: digestOf([violates, set, replaces, lostFields]),
    })),
  ];
}

/** All that the spec excuses from its checks, under the field that does so. */
function exemptionsOf(spec: Spec, scopes: readonly Configuration[]): Guarantees['exemptions'] {
  const roles = Object.keys(scopes[0]?.model.roles ?? {});
  const serial = scopes[0]?.properties.find((property) => property.serial)?.serial;
  const byField = {
    accept: Object.keys(spec.accept),
    spare: Object.keys(spec.spare),
    without: spec.without,
    deepScopes: spec.deepScopes,
    ignore: serial?.ignore ?? [],
    excusedErrors: serial?.excusedErrors ?? [],
    excusedResults: serial?.excusedResults.map((result) => inspect(result, { depth: null })) ?? [],
    ...fromKeys(ROLE_FIELDS, (field) =>
      roles.filter((role) => !isAmong(role, spec.choices[field])),
    ),
  };
  return Object.entries(byField).flatMap(([key, names]) => names.map((name) => `${key}: ${name}`));
}
