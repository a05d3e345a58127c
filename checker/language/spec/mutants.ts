/** Generates the mutants for mutation testing (`--mutate`): models in which one rule is replaced or one durable field is lost. */

import { ignoringErrors } from '../errors.ts';
import type { ModelInstance } from '../model/instance.ts';
import { type Rule, type RuleCoverage, type RuleResults, uniqueJson } from '../model/rules.ts';
import { durableFields } from '../model/transform.ts';
import type { Json } from '../values/canonical.ts';
import { isJsonObject } from '../values/json.ts';
import type { Spec } from './spec.ts';
import type { ModelChange, ModelMutation, MutantRule } from './variant.ts';

/** A replacement of one rule, or the loss of one durable field. It should break a property. */
export interface Mutant {
  /** The name of the rule, or of the field with its role: `server.votedFor`. */
  readonly subject: string;
  /** The only function of the model for which the rule is replaced; undefined for all. */
  readonly within: string | undefined;
  /** A description of the replacement. */
  readonly description: string;
  /** The change to the model. */
  readonly mutation: ModelMutation;
  /** Whether the rule's result ever differed from that of its replacement. Otherwise the mutant is equivalent in these scopes. */
  readonly isEffective: boolean;
}

/**
 * The mutants of a model: each rule with parameters is replaced everywhere, and for each function that calls it; each durable field is removed.
 * @param coverage the results of the rules in the unchanged model
 * @param canCrash whether processes can crash
 */
export function mutantsOf(
  model: ModelInstance,
  coverage: RuleCoverage,
  canCrash: boolean,
): readonly Mutant[] {
  const rules = Object.entries(coverage).flatMap(([name, callers]) => {
    const all = Object.entries(callers);
    const sites = all.length > 1 ? [undefined, ...Object.keys(callers)] : [undefined];
    return replacementsFor(all.map(([, byCaller]) => byCaller)).flatMap((replacement) =>
      sites.map((within) => {
        const siteResults = all.filter(([caller]) => caller === (within ?? caller));
        return {
          subject: name,
          within,
          description: describeReplacement(replacement),
          mutation: { rule: name, within, replacement },
          isEffective: siteResults.some(([, byCaller]) => differsFrom(replacement, byCaller)),
        };
      }),
    );
  });
  return [...rules, ...(canCrash ? lostFieldMutants(model) : [])];
}

/** Calls of a rule without parameters are not recorded, so it is called here. If it returns a boolean, its mutant returns the opposite. */
export const switchMutants = ({ model, replaces }: Spec): readonly Mutant[] =>
  Object.entries(model.rules).flatMap(([name, rule]) => {
    const result = rule.length === 0 ? ignoringErrors(replaces[name] ?? rule) : undefined;
    if (typeof result !== 'boolean') return [];
    const mutation = { rule: name, within: undefined, replacement: { result: !result } };
    return {
      subject: name,
      within: undefined,
      description: String(!result),
      mutation,
      isEffective: true,
    };
  });

/** A rule's replacements: true and false for a boolean; otherwise its observed results, and its arguments of the same type. */
function replacementsFor(byCaller: readonly RuleResults[]): readonly MutantRule[] {
  const results = uniqueJson(byCaller.flatMap((result) => result.results));
  const constants = results.some((json) => typeof json === 'boolean')
    ? [true, false]
    : results.filter(isPrimitive).slice(0, 2);
  const isBoolean = typeof results[0] === 'boolean';
  const positions = isBoolean
    ? []
    : uniqueJson(byCaller.flatMap(({ sameTypeArguments }) => sameTypeArguments));
  // A rule's only result equals the rule. Without other mutants it stays, so that the report names the rule as untested.
  const isRedundant = results.length === 1 && positions.length > 0;
  return [
    ...(isRedundant ? [] : constants).map((result) => ({ result })),
    ...positions.map((argument) => ({ argument })),
  ];
}

const differsFrom = (
  replacement: MutantRule,
  { results, sameTypeArguments }: RuleResults,
): boolean =>
  'result' in replacement
    ? uniqueJson([replacement.result, ...results]).length > 1
    : sameTypeArguments.includes(replacement.argument);

const describeReplacement = (replacement: MutantRule): string =>
  'result' in replacement
    ? String(primitiveOf(replacement.result))
    : `its ${ORDINALS[replacement.argument] ?? `${replacement.argument + 1}th`} argument`;

const ORDINALS = ['first', 'second', 'third'];

/** Whether canonical JSON represents a primitive value. */
const isPrimitive = (json: Json): boolean =>
  typeof json !== 'object' ||
  (isJsonObject(json) && ['#undefined', '#number'].some((tag) => tag in json));

/** The primitive value that canonical JSON represents. */
function primitiveOf(json: Json): unknown {
  if (!isJsonObject(json)) return json;
  return '#number' in json ? Number(json['#number']) : undefined;
}

/** Expresses a mutation as a variant would: as replaced rules, or as durable fields that a crash erases. */
export function toModelChange(mutation: ModelMutation): ModelChange {
  const unchanged = { set: {}, replaces: {}, lostFields: {} };
  if ('field' in mutation)
    return { ...unchanged, lostFields: { [mutation.role]: [mutation.field] } };
  const { rule, within, replacement } = mutation;
  return { ...unchanged, replaces: { [rule]: ruleOf(replacement) }, within };
}

function ruleOf(replacement: MutantRule): Rule {
  if ('argument' in replacement) return (...input: never[]) => input[replacement.argument];
  const result = primitiveOf(replacement.result);
  return () => result;
}

/** The mutants in which one durable field does not survive a crash. */
const lostFieldMutants = (model: ModelInstance): readonly Mutant[] =>
  Object.entries(model.roles).flatMap(([name, role]) =>
    durableFields(model, role, name).map((field) => ({
      subject: `${name}.${field}`,
      within: undefined,
      description: 'forgotten by a crash',
      mutation: { role: name, field },
      isEffective: true,
    })),
  );
