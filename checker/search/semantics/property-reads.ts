import type { Subject } from '../../language/model/subject.ts';
import { isLiveness, type Property, predicatesOf } from '../../language/property/property.ts';
import { casesOf, isWitness, type Moment } from './judge.ts';
import { Reading } from './state-in-reason.ts';

/**
 * Finds the parts of the state that a property reads at the end of a trace, so that reports and diagrams can focus on them:
 * `server-1.term`, or `client-2` for a whole local state.
 */
export function readsOf(
  property: Property<Subject>,
  { state, before = state, step }: Moment,
): readonly string[] {
  // Such a predicate reads a history variable that only it understands.
  if (property.predicate.over === 'state' && property.predicate.checksItself) return [];
  const reading = new Reading();
  const { watched } = reading;
  const own = property.predicate.over === 'step' ? step : undefined;
  const moment = {
    state: reading.of(state),
    before: reading.of(before),
    step: own && {
      ...own,
      before: watched(own.self, own.before),
      after: watched(own.self, own.after),
    },
  };
  try {
    for (const predicate of predicatesOf(property))
      for (const { verdict } of casesOf(predicate, moment)) {
        if (isLiveness(property.kind)) continue;
        if ((verdict === true) === isWitness(property.kind)) break;
        // This process or pair plays no part.
        reading.forget();
      }
  } catch {
    // A predicate may throw because it is passed proxies. The reads up to that point still count.
  }
  return reading.paths();
}
