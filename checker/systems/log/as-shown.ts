import type { Envelope } from '../../language/model/subject.ts';
import type { Json } from '../../language/values/canonical.ts';
import { findMismatches } from '../../search/trace/mismatch.ts';

/**
 * Adjusts a message of the model to the primitive values that the log has for it. After a mismatch at the sender, this lets trace
 * validation continue at the receiver: a vote that the model denies but the log grants arrives as granted.
 * @param project converts a message to its form in the log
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
