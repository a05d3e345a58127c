/** Explains the counterexamples that may be due to the settings of a fault. */

import { UNLIMITED } from '../../language/model/parameters.ts';
import { FAULT_TABLE } from '../../language/spec/fault-table.ts';
import { faultSettingsOf } from '../../language/spec/faults.ts';
import { escapeInvisible } from '../../language/values/escape.ts';
import { joinNames } from '../../language/values/format.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { downAtEnd } from '../display/phrases.ts';
import { pluralise } from '../text/numbers.ts';
import { overdueTimerRemarks } from './explanation/overdue-timer.ts';
import { type CheckReport, expectationOf, failureToShow } from './outcome.ts';
import { timingAdvice } from './timing-advice.ts';

/** A variant that fails as expected needs no advice, since its budgets are deliberate. */
export function budgetAdvice(report: CheckReport): readonly string[] {
  if (expectationOf(report) === 'as expected') return [];
  return report.result.properties.flatMap((property) => {
    const trace = property.status === 'violated' && report.traceOf(property);
    if (!trace) return [];
    const isShownLoop = property === failureToShow(report) && property.path?.loop !== undefined;
    const timing =
      property === failureToShow(report)
        ? [...timingAdvice(trace, report.declaredFaults), ...overdueTimerRemarks(trace)]
        : [];
    return [...uncountedFaults(trace), ...(isShownLoop ? missingRestarts(trace) : []), ...timing];
  });
}

/** The line that says which faults a violation does not need. It is not wrapped, so that its command can be copied. */
export function lowerBudgetLines({ lowerBudgets }: CheckReport): readonly string[] {
  const [first, ...others] = lowerBudgets?.budgets ?? [];
  if (first === undefined) return [];
  const [fault, budget] = first;
  const [one, many] = FAULT_TABLE[fault].nouns;
  const condition =
    budget > 0
      ? `with only ${pluralise(budget, one, many)}`
      : `without a ${one}${others.length > 0 ? ' or any other fault' : ''}`;
  return [escapeInvisible(`  This also happens ${condition}: ${lowerBudgets?.command}`)];
}

const uncountedFaults = (trace: Trace): readonly string[] =>
  faultSettingsOf(trace)
    .filter((fault) => trace.parameters[fault] === UNLIMITED)
    .filter((fault) => trace.property.reads?.includes(`faults.${fault}`))
    .map(
      (fault) =>
        `"${trace.property.name}" reads faults.${fault}, which stays 0 because an unlimited fault is not counted. Check it with a finite budget, such as --set ${fault}=2.`,
    );

function missingRestarts(trace: Trace): readonly string[] {
  const down = downAtEnd(trace);
  const { length: used } = trace.steps.filter(({ transition }) => transition.kind === 'restart');
  if (down.length === 0 || trace.parameters['restart'] !== used) return [];
  return [
    `${joinNames(down)} cannot restart within the budget restart=${used}. To allow that, use --set restart=${used + down.length}.`,
  ];
}
