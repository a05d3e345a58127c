import type { Subject } from '../../language/model/subject.ts';
import { isLiveness, type Property, predicatesOf } from '../../language/property/property.ts';
import { casesOf, isWitness, type PredicateInput } from './evaluate-predicate.ts';
import { ReadTracker } from './read-tracker.ts';

/**
 * Finds the parts of the state that a property reads at the end of a trace, so that reports and diagrams can focus on them:
 * `server-1.term`, or `client-2` for a whole local state.
 * @param isOfAllCases whether to include the processes and pairs that play no part in a violation or a witness
 */
export function readsOf(
  property: Property<Subject>,
  { state, before = state, step }: PredicateInput,
  isOfAllCases = isLiveness(property.kind),
): readonly string[] {
  // A built-in predicate reads a history variable that only it understands.
  if (property.predicate.type === 'state' && property.predicate.isBuiltIn) return [];
  const tracker = new ReadTracker();
  const { track } = tracker;
  const processStep = property.predicate.type === 'step' ? step : undefined;
  const input = {
    state: tracker.trackState(state),
    before: tracker.trackState(before),
    step: processStep && {
      ...processStep,
      before: track(processStep.self, processStep.before),
      after: track(processStep.self, processStep.after),
    },
  };
  try {
    for (const predicate of predicatesOf(property))
      for (const { verdict } of casesOf(predicate, input)) {
        if (isOfAllCases) continue;
        if ((verdict === true) === isWitness(property.kind)) break;
        // This process or pair plays no part.
        tracker.reset();
      }
  } catch {
    // A predicate may throw because it is passed proxies. The reads up to that point still count.
  }
  return tracker.paths();
}
