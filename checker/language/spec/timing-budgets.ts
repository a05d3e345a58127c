/** The budgets of async code that let time pass without a fault. A parameter or bound of the user's that has such a name takes precedence. */

import { integer, type Parameter, type ParameterValues } from '../model/parameters.ts';
import type { FaultNames } from './faults.ts';

export const LATE_START = 'lateStart';
export const SLOW_CALL = 'slowCall';

export const TIMING_BUDGETS = [LATE_START, SLOW_CALL] as const;
export type TimingBudget = (typeof TIMING_BUDGETS)[number];

/** The setting that says how many milliseconds a slow call may last. A spec has it among its parameters only if it names it. */
export const LONGEST_CALL = 'longestCall';

const HOUR = 3_600_000;

export const longestCallParameter = (value = HOUR): Parameter =>
  integer(value, { from: 0, to: 366 * 24 * HOUR });

export const longestCallIn = (
  values: ParameterValues,
  shadowedFaults: readonly string[] = [],
): number =>
  shadowedFaults.includes(LONGEST_CALL) || !Object.hasOwn(values, LONGEST_CALL)
    ? HOUR
    : Number(values[LONGEST_CALL]);

export const isTimingBudget = (name: string): name is TimingBudget =>
  TIMING_BUDGETS.some((budget) => budget === name);

/**
 * The budgets of async code as parameters. Each is 1 unless the spec says otherwise, or has `serializable`, in whose serial executions no time passes.
 * @param settings those of the scopes and the variants
 */
export function timingParameters(
  spec: SpecLike,
  faults: Partial<Record<TimingBudget | typeof LONGEST_CALL, number>> = {},
  properties: readonly object[],
  settings: readonly object[],
): readonly (readonly [string, Parameter])[] {
  if (!spec.model.faults) return [];
  const usual = properties.some((property) => 'serial' in property && property.serial) ? 0 : 1;
  const budgets = timingBudgetsOf(spec).map(
    (name) => [name, integer(faults[name] ?? usual, { from: 0, to: 9 })] as const,
  );
  const isNamed = [faults, ...settings].some((set) => Object.hasOwn(set, LONGEST_CALL));
  if (!isNamed || !hasLongestCall(spec)) return budgets;
  return [...budgets, [LONGEST_CALL, longestCallParameter(faults.longestCall)]];
}

interface SpecLike extends FaultNames {
  readonly model: { readonly faults?: readonly string[] };
}

/** The settings of async code that are fault budgets; none for any other model. */
export const asyncFaultsOf = ({ model, shadowedFaults = [] }: SpecLike): readonly string[] =>
  (model.faults ?? []).filter((fault) => !shadowedFaults.includes(fault));

export const hasLongestCall = ({ model, shadowedFaults = [] }: SpecLike): boolean =>
  model.faults?.includes(SLOW_CALL) === true && !shadowedFaults.includes(LONGEST_CALL);

/** The timing budgets among the settings of async code. */
export const timingBudgetsOf = ({ shadowedFaults = [] }: FaultNames): readonly TimingBudget[] =>
  TIMING_BUDGETS.filter((name) => !shadowedFaults.includes(name));

/** The budgets that a spec gives its async code, without those that it could leave out. */
export const declaredFaults = (
  spec: SpecLike & { readonly parameters: Readonly<Record<string, Parameter>> },
): ParameterValues =>
  Object.fromEntries(
    [...asyncFaultsOf(spec), ...(hasLongestCall(spec) ? [LONGEST_CALL] : [])].flatMap((fault) => {
      const budget = spec.parameters[fault]?.default;
      const usual = fault === LONGEST_CALL ? HOUR : Number(isTimingBudget(fault));
      return budget === undefined || budget === usual ? [] : [[fault, budget]];
    }),
  );

/** The action that reverses the order of random ids. Like a wait, it is a choice of Holds, and no step of the code. */
export const ORDER_OF_IDS = 'order of ids';
