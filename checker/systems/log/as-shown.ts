import type { Envelope } from '../../language/model/subject.ts';
import type { Json } from '../../language/values/canonical.ts';
import { findMismatches } from '../../search/trace/mismatch.ts';

/**
 * A message that the log shows otherwise than the model sends it, with the values of the log as far as they are plain. So its receiver can be
 * compared, too: a vote that the model refuses, and the log has granted, is granted.
 * @param form what the log shows of a message
 */
export function asShown(sent: Envelope, shown: Json, form: (one: Envelope) => Json): Envelope {
  const distance = (one: Envelope) => findMismatches(shown, form(one), '').length;
  const values: readonly unknown[] = [true, false, ...Object.values(Object(shown))];
  let nearest = sent;
  for (const [name, own] of Object.entries(sent.message)) {
    if (name === 'kind' || typeof own === 'object') continue;
    for (const value of values.filter((one) => typeof one === typeof own)) {
      const other = { ...sent, message: { ...nearest.message, [name]: value } };
      if (distance(other) < distance(nearest)) nearest = other;
    }
  }
  return nearest;
}
