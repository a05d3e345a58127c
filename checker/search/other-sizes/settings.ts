/** Classifies the settings of a spec, which decides how `check --for` and the remedies may change them. */

import { ignoringErrors } from '../../language/errors.ts';
import { settingName } from '../../language/former-names.ts';
import type { Parameter, ParameterValues } from '../../language/model/parameters.ts';
import {
  type ChosenSettings,
  faultSettingsOf,
  isFaultSetting,
} from '../../language/spec/faults.ts';
import { type Spec, spreadName } from '../../language/spec/spec.ts';
import { changesModel } from '../../language/spec/variant.ts';

/**
 * A setting with a size. Raising a bound or a fault budget only adds executions. Another process count makes a different system, with other
 * majorities for example, and any other parameter may be a quorum or a timeout on which the design depends.
 */
export interface IntegerSetting {
  readonly name: string;
  readonly kind: 'process count' | 'parameter' | 'bound' | 'fault budget';
  readonly max: number;
}

/** The integer settings of a spec: its model's parameters, then its bounds, then its fault budgets. @param scopes the parameters of its scopes */
export function classifySettings(
  spec: Spec,
  scopes: readonly ParameterValues[],
): readonly IntegerSetting[] {
  const { model } = spec;
  // Each family of rising numbers has a bound on the difference between its values (its spread).
  const bounds = [...Object.keys(spec.bounds), ...spec.rising.map(spreadName)];
  // The parameters of a state-machine model may be named like faults.
  const faults: readonly string[] =
    model.kind === 'protocol' || model.isAsync ? faultSettingsOf(spec) : [];
  const kindOf = (name: string): IntegerSetting['kind'] => {
    if (bounds.includes(name)) return 'bound';
    if (faults.includes(name)) return 'fault budget';
    return scopes.some((scope) => isProcessCount(spec, name, scope))
      ? 'process count'
      : 'parameter';
  };
  return [...new Set([...Object.keys(model.parameters), ...bounds, ...faults])].flatMap((name) => {
    const parameter = spec.parameters[name];
    return parameter?.type === 'integer' ? { name, kind: kindOf(name), max: parameter.to } : [];
  });
}

/** The settings that `check --for` may raise, process counts first. Fault budgets are assumptions of the protocol, so they stay. */
export const settingsToWiden = (
  spec: Spec,
  scopes: readonly ParameterValues[],
): readonly IntegerSetting[] =>
  classifySettings(spec, scopes).filter(({ kind }) => kind === 'process count' || kind === 'bound');

/** The option of `check` that a report suggests for trying larger settings; undefined if there are none. */
export function largerSettingsOption(
  spec: Spec,
  scopes: readonly ParameterValues[],
  acceptsBudget: boolean,
): string | undefined {
  if (acceptsBudget && settingsToWiden(spec, scopes).length > 0) return '--for 10m';
  for (const name of Object.keys(spec.model.isLive ? spec.bounds : spec.model.parameters)) {
    const max = Math.max(...scopes.map((scope) => Number(scope[name])));
    // A variant may declare that this value breaks the model.
    const isBug = Object.values(spec.variants).some(
      (variant) => !changesModel(variant) && variant.set[name] === max + 1,
    );
    if (!isBug && max < maxOf(spec.parameters[name]))
      return `--set ${settingName(spec, name)}=${max + 1}`;
  }
  return undefined;
}

/** Whether a larger value makes a model with more processes. */
function isProcessCount(spec: Spec, name: string, scope: ParameterValues): boolean {
  const processes = (parameters: ParameterValues): number =>
    spec.model.instantiate(parameters).processes.length;
  const larger = increment(scope, { name, max: maxOf(spec.parameters[name]) });
  // It may be impossible to build the model with the larger value.
  return (
    ignoringErrors(() => larger !== undefined && processes(larger) > processes(scope)) ?? false
  );
}

const maxOf = (parameter: Parameter | undefined): number =>
  parameter?.type === 'integer' ? parameter.to : 0;

/** The parameters with one of them higher by one; undefined if it is at its maximum. */
export function increment(
  parameters: ParameterValues,
  { name, max }: Pick<IntegerSetting, 'name' | 'max'>,
): ParameterValues | undefined {
  const value = parameters[name];
  return typeof value === 'number' && value < max
    ? { ...parameters, [name]: value + 1 }
    : undefined;
}

/**
 * Whether every execution of the smaller search is also one of the larger: they differ only in bounds and fault budgets, and none of these is
 * lower in the larger.
 */
export const subsumes = (
  settings: readonly IntegerSetting[],
  larger: ChosenSettings,
  smaller: ParameterValues,
): boolean =>
  Object.entries(smaller).every(([name, value]) => {
    const other = larger.parameters[name];
    if (value === other) return true;
    const isMonotonic =
      isFaultSetting(name, larger) ||
      settings.some((setting) => setting.name === name && setting.kind === 'bound');
    // `unlimited` exceeds every number.
    return isMonotonic && (typeof other !== 'number' || Number(value) < other);
  });
