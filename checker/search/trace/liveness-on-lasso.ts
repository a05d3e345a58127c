/** Evaluates a liveness property such as `leadsTo` directly on a lasso, to confirm a counterexample and explain it. */

import type { Subject } from '../../language/model/subject.ts';
import { Because, isGeneric } from '../../language/property/because.ts';
import type { Predicate, Property } from '../../language/property/property.ts';
import { casesOf, type PredicateCase } from '../semantics/evaluate-predicate.ts';
import type { StateView } from '../semantics/state-view.ts';

interface LivenessViolation {
  readonly reason: string;
  /** The index of the state from which the goal is required and false. */
  readonly since: number;
  /** Whether a state satisfies the goal, for the process that misses it. */
  readonly isGoal: (state: StateView) => boolean;
}

/**
 * Why an execution that goes on forever violates a liveness property, naming the process; undefined if it does not.
 *
 * @param states the states of the execution, in order
 * @param loop the index at which the infinite cycle begins; if it is the last, the execution stops there
 */
export function findLivenessViolation(
  property: Property<Subject>,
  states: readonly StateView[],
  loop: number,
): LivenessViolation | undefined {
  const goals = states.map((state) => casesIn(property.predicate, state));
  const triggers = states.map((state) =>
    property.trigger === undefined ? [] : casesIn(property.trigger, state),
  );
  const caseCount = Math.max(goals[0]?.length ?? 0, triggers[0]?.length ?? 0);
  for (let caseIndex = 0; caseIndex < caseCount; caseIndex++) {
    const selectCase = (cases: readonly PredicateCase[]) => cases[caseIndex] ?? cases[0];
    const satisfied = goals.map((cases) => selectCase(cases)?.verdict === true);
    const triggered = triggers.map((cases) => selectCase(cases)?.verdict === true);
    const violation = describeViolation(property.kind, satisfied, triggered, loop);
    if (violation === undefined) continue;
    const index = satisfied.indexOf(false, loop);
    const failing = selectCase(goals[index] ?? []);
    const when = index === states.length - 1 ? 'at the end' : describePosition(index);
    if (failing === undefined) continue;
    const falseSince = satisfied.lastIndexOf(true, index) + 1;
    return {
      reason: `${violation}${describeCase(failing, violation.endsWith(when) ? '' : `${when}: `)}`,
      since: Math.max(falseSince, triggered.indexOf(true, falseSince)),
      isGoal: (state) => selectCase(casesIn(property.predicate, state))?.verdict === true,
    };
  }
  return undefined;
}

const casesIn = (predicate: Predicate, state: StateView): readonly PredicateCase[] => [
  ...casesOf(predicate, { state }),
];

/**
 * How an execution violates a property; undefined if it does not.
 * @param satisfied whether the predicate is true, state by state
 * @param triggered whether the trigger is true, state by state
 */
function describeViolation(
  kind: Property<Subject>['kind'],
  satisfied: readonly boolean[],
  triggered: readonly boolean[],
  loop: number,
): string | undefined {
  const isNeverTrueFrom = (start: number) => !satisfied.slice(Math.min(start, loop)).includes(true);
  const falseSince = satisfied.lastIndexOf(true) + 1;
  switch (kind) {
    case 'eventually':
      return isNeverTrueFrom(0) ? 'the condition is never true' : undefined;
    case 'always-eventually':
      return isNeverTrueFrom(loop)
        ? `${describeSince(falseSince)}, the condition is never true again`
        : undefined;
    case 'eventually-always':
      if (!satisfied.slice(loop).includes(false)) return undefined;
      return loop === satisfied.length - 1
        ? 'the condition is false at the end'
        : 'the condition is false infinitely often';
    case 'leads-to': {
      const firstPending = triggered.indexOf(true, falseSince);
      return firstPending >= 0 && isNeverTrueFrom(loop)
        ? `${describeSince(firstPending)}, the condition is never true`
        : undefined;
    }
    default:
      return undefined;
  }
}

export const describeSince = (state: number): string =>
  state === 0 ? 'from the start' : `from step ${state} onwards`;

/** Names the state with this index: `after step 3`. */
export const describePosition = (state: number): string =>
  state === 0 ? 'at the start' : `after step ${state}`;

/** The process, and the author's reason (a `Because`) or else its state. */
function describeCase(
  { label, markedLabel, detail, verdict }: PredicateCase,
  when: string,
): string {
  const suffix = (processes = '') => processes && ` for ${processes}`;
  return verdict instanceof Because && !isGeneric(verdict)
    ? `${suffix(markedLabel)}: ${verdict.reason}`
    : `${suffix(label)} (${when}${detail})`;
}
