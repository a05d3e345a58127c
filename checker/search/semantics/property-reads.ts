import type { Subject } from '../../language/model/subject.ts';
import { isLiveness, type Property, predicatesOf } from '../../language/property/property.ts';
import { casesOf, isWitness, type Moment } from './judge.ts';
import { Reading } from './state-in-reason.ts';

/** The parts of the state that a property reads where it is decided: `server-1.term`, or `client-2` for all of a local state. */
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
    // A predicate may tell the copies from the state. What it has read so far counts.
  }
  return reading.paths();
}
