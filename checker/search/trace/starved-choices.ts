import { groupBy } from '../../language/collections.ts';
import type { ModelInstance } from '../../language/model/instance.ts';
import type { Fairness } from '../../language/property/fairness.ts';
import { formatModelValue } from '../../language/values/format.ts';
import { FairTerms } from '../semantics/fairness-class.ts';
import type { Successor } from '../semantics/transition-system.ts';
import { actionOf, laneOf, transitionKey } from '../semantics/transition-text.ts';
import type { CycleState } from './check-fairness.ts';

/**
 * Explains a liveness counterexample that is fair to a function of a role, but not to all its alternatives. Each sentence names those that
 * one function offers whenever it runs in the cycle, and that are never taken.
 */
export function explainStarvedChoices(
  model: ModelInstance,
  fairness: readonly Fairness[],
  cycle: readonly CycleState[],
): readonly string[] {
  const [fairTerms, terms] = [new FairTerms(model), fairness.flatMap(({ terms }) => terms)];
  const calls = cycle.flatMap(({ enabled, taken }) => {
    const transition = taken[0]?.transition;
    if (!transition || !['act', 'timer', 'deliver'].includes(transition.kind)) return [];
    if (!terms.some((term) => fairTerms.classOf(term, transition))) return [];
    const key = transitionKey(transition);
    // The other outcomes of a draw are left to chance, not starved by the scheduler.
    const offered = enabled
      .filter((step) => transitionKey(step.transition) === key)
      .filter(({ draw }) => !draw || draw !== taken[0]?.draw);
    const name = transition.kind === 'act' ? transition.action : actionOf(transition);
    const isLabelled = offered.some(({ choice }) => choice !== undefined);
    const process = laneOf(transition);
    return { name, process, isLabelled, offered: describe(offered), taken: describe(taken) };
  });
  return [...groupBy(calls, ({ name, process }) => `${process} ${name}`).values()].flatMap(
    (all) => {
      const { name, process, offered, isLabelled } = all[0]!;
      const starved = [...offered].filter((text) =>
        all.every((call) => call.offered.has(text) && !call.taken.has(text)),
      );
      if (starved.length === 0) return [];
      const remedy = `${isLabelled ? '' : 'label the steps with withChoice, and '}assume strong(eachChoice('${name}'))`;
      return `in ${name}, ${process} could always ${starved.join(' or ')}, but never does (to rule that out, ${remedy})`;
    },
  );
}

/** Describes alternatives by their choices, or else by the receivers of their messages. */
const describe = (steps: readonly Successor[]): ReadonlySet<string> =>
  new Set(
    steps.flatMap(({ choice, sent = [] }) =>
      choice === undefined
        ? sent.map(({ to }) => `send to ${to}`)
        : `choose ${formatModelValue(choice)}`,
    ),
  );
