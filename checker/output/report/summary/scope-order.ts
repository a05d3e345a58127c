/** Orders the scopes of a report by their faults, and then by their size. */

import { sumOf } from '../../../language/collections.ts';
import { UNLIMITED } from '../../../language/model/parameters.ts';
import type { CheckResult } from '../../../search/engine/result.ts';
import { faultSettings } from '../outcome.ts';

/** The measures of a scope, the most important first: any network, its unlimited faults, its other faults, and its size, in which a switch counts as 1. */
function strengthOf(search: CheckResult): readonly number[] {
  const { parameters } = search;
  const budgets = faultSettings(search).map((fault) => parameters[fault]);
  const total = (values: readonly unknown[]) =>
    sumOf(values, (value) => (typeof value === 'number' ? value : Number(value === true)));
  return [
    Number(parameters['network'] === 'any'),
    budgets.filter((budget) => budget === UNLIMITED).length,
    total(budgets),
    total(Object.values(parameters)),
  ];
}

/** Scopes rarely include one another, so this is only an order for reading. Equally strong ones stay as they were declared. */
export const mostFaultsFirst = (searches: readonly CheckResult[]): readonly CheckResult[] =>
  searches.toSorted((a, b) => {
    const [first, second] = [strengthOf(a), strengthOf(b)];
    return second.map((measure, index) => measure - (first[index] ?? 0)).find(Boolean) ?? 0;
  });
