/** The budgets of async code that let time pass without a fault. A parameter or bound of the user's that has such a name takes precedence. */

import { integer, type Parameter } from '../model/parameters.ts';
import type { FaultNames } from './faults.ts';

export const LATE_START = 'lateStart';

export const TIMING_BUDGETS = [LATE_START] as const;
export type TimingBudget = (typeof TIMING_BUDGETS)[number];

export const DEFAULT_TIMING_BUDGET = 0;

/** The budgets as parameters, with the defaults that these faults give them. */
export const timingParameters = (
  faults: Partial<Record<TimingBudget, number>> = {},
  shadowedFaults: readonly string[] = [],
): readonly (readonly [string, Parameter])[] =>
  timingBudgetsOf({ shadowedFaults }).map((name) => [
    name,
    integer(faults[name] ?? DEFAULT_TIMING_BUDGET, { from: 0, to: 9 }),
  ]);

interface SpecLike extends FaultNames {
  readonly model: { readonly faults?: readonly string[] };
}

/** The settings of async code that are fault budgets; none for any other model. */
export const asyncFaultsOf = ({ model, shadowedFaults = [] }: SpecLike): readonly string[] =>
  (model.faults ?? []).filter((fault) => !shadowedFaults.includes(fault));

/** The timing budgets among the settings of async code. */
export const timingBudgetsOf = ({ shadowedFaults = [] }: FaultNames): readonly TimingBudget[] =>
  TIMING_BUDGETS.filter((name) => !shadowedFaults.includes(name));
