/** Says which steps a liveness counterexample leaves out. Only the user knows whether the real system is fair to them. */

import { groupBy } from '../../../language/collections.ts';
import { joinNames } from '../../../language/values/format.ts';
import type { CheckResult, PropertyResult } from '../../../search/engine/result.ts';
import type { UnfairStep } from '../../../search/trace/unfair-steps.ts';
import { manualPage } from '../command-line.ts';

const HEADINGS = {
  weak: 'Always enabled at the end, but never taken and not weakly fair',
  strong: 'Repeatedly enabled at the end, but never taken and not strongly fair',
};

export function explainFairness(
  { unfairSteps = [], otherUnfairTerms, isStuck, isGoalUnreachable }: PropertyResult,
  { diagnostics }: CheckResult,
): readonly string[] {
  // That finding already explains why a task cannot continue.
  if (isStuck && diagnostics?.some(({ code }) => code === 'task-waits-forever')) return [];
  // Neither flag takes a restart into account.
  if ((isStuck || isGoalUnreachable) && !unfairSteps.some(({ kind }) => kind === 'restart'))
    return [
      `${isStuck ? 'No step that changes the state is enabled there' : 'From there, no steps without a fault can satisfy the property'}, so more fairness would not help.`,
    ];
  if (unfairSteps.length === 0) return [];
  return [
    ...Array.from(
      groupBy(unfairSteps, ({ strength }) => strength),
      ([strength, steps]) => `${HEADINGS[strength]}: ${steps.map(describeStep).join(', ')}.`,
    ),
    ...(otherUnfairTerms
      ? [
          `A tick waits for all messages and due timers, so time can also stop without fairness for ${joinNames(otherUnfairTerms, 'conjunction', Infinity)}.`,
        ]
      : []),
    `If the real system guarantees such a step, add it to the property's fairness. Otherwise, the violation is real. See ${manualPage('reference/api-liveness-and-fairness')}#missing-fairness.`,
  ];
}

function describeStep({ kind, term, starved }: UnfairStep): string {
  const remark = kind === 'tick' ? 'without which no timer becomes due' : starved;
  return remark === '' ? term : `${term} (${remark})`;
}
