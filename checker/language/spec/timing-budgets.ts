/** The budgets of async code that let time pass without a fault. A parameter or bound of the user's that has such a name takes precedence. */

import { integer, type Parameter, type ParameterValues } from '../model/parameters.ts';
import type { FaultNames } from './faults.ts';

export const LATE_START = 'lateStart';
export const SLOW_CALL = 'slowCall';

export const TIMING_BUDGETS = [LATE_START, SLOW_CALL] as const;
export type TimingBudget = (typeof TIMING_BUDGETS)[number];

export const isTimingBudget = (name: string): name is TimingBudget =>
  TIMING_BUDGETS.some((budget) => budget === name);

/** The budgets as parameters. Each is 1 unless the spec says otherwise, or has `serializable`, in whose serial executions no time passes. */
export function timingParameters(
  faults: Partial<Record<TimingBudget, number>> | undefined,
  properties: readonly object[],
  shadowedFaults: readonly string[],
): readonly (readonly [string, Parameter])[] {
  const usual = properties.some((property) => 'serial' in property && property.serial) ? 0 : 1;
  return timingBudgetsOf({ shadowedFaults }).map((name) => [
    name,
    integer(faults?.[name] ?? usual, { from: 0, to: 9 }),
  ]);
}

interface SpecLike extends FaultNames {
  readonly model: { readonly faults?: readonly string[] };
}

/** The settings of async code that are fault budgets; none for any other model. */
export const asyncFaultsOf = ({ model, shadowedFaults = [] }: SpecLike): readonly string[] =>
  (model.faults ?? []).filter((fault) => !shadowedFaults.includes(fault));

/** The timing budgets among the settings of async code. */
export const timingBudgetsOf = ({ shadowedFaults = [] }: FaultNames): readonly TimingBudget[] =>
  TIMING_BUDGETS.filter((name) => !shadowedFaults.includes(name));

/** The budgets that a spec gives its async code, without those that it could leave out. */
export const declaredFaults = (
  spec: SpecLike & { readonly parameters: Readonly<Record<string, Parameter>> },
): ParameterValues =>
  Object.fromEntries(
    asyncFaultsOf(spec).flatMap((fault) => {
      const budget = spec.parameters[fault]?.default;
      return budget === undefined || budget === Number(isTimingBudget(fault))
        ? []
        : [[fault, budget]];
    }),
  );
