/** `--set RULE=VALUE` replaces a rule with a constant. The setting is stored among the parameters, so a saved trace replays with it. */

import { filterEntries, mapValues } from '../collections.ts';
import { UsageError } from '../errors.ts';
import type { ParameterValues } from '../model/parameters.ts';
import type { Rules } from '../model/rules.ts';
import { ENVIRONMENT_PARAMETERS, SHADOWABLE_SETTINGS } from './environment.ts';
import type { Spec } from './spec.ts';
import { replacementsOf } from './variant.ts';

/** A parameter, or a fault that is not shadowed, takes precedence over a rule of the same name. The `SHADOWABLE_SETTINGS` do not. */
export const isRuleSetting = (
  { model, parameters, shadowedFaults = [] }: Spec,
  name: string,
): boolean =>
  Object.hasOwn(model.rules, name) &&
  !Object.hasOwn(parameters, name) &&
  !(
    model.kind === 'protocol' &&
    ENVIRONMENT_PARAMETERS.has(name) &&
    !SHADOWABLE_SETTINGS.some((setting) => setting === name) &&
    !shadowedFaults.includes(name)
  );

/**
 * The replacements for the rules that the settings name.
 * @throws UsageError if a value is neither a boolean nor a number
 */
export function rulesSetIn(spec: Spec, values: ParameterValues): Rules {
  const settings = filterEntries(values, ([name]) => isRuleSetting(spec, name));
  return replacementsOf(mapValues(settings, (value, rule) => parseResult(rule, String(value))));
}

function parseResult(rule: string, text: string): boolean | number {
  if (text === 'true' || text === 'false') return text === 'true';
  if (/^-?\d+(\.\d+)?$/.test(text)) return Number(text);
  throw new UsageError(
    `The rule ${rule} can be set to true, false or a number, but not to "${text}". For any other result, add a variant to the spec: variants: { other: { set: { ${rule}: … }, violates: '…' } }.`,
  );
}
