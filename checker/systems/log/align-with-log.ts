import type { Envelope } from '../../language/model/subject.ts';
import type { Json } from '../../language/values/canonical.ts';
import { findMismatches } from '../../search/trace/mismatch.ts';

/**
 * Adjusts a message of the model to the primitive values that the log has for it. After a mismatch at the sender, this lets trace
 * validation continue at the receiver: a vote that the model denies but the log grants arrives as granted.
 * @param project converts a message to its JSON in the log
 */
export function alignWithLog(
  sent: Envelope,
  logged: Json,
  project: (envelope: Envelope) => Json,
): Envelope {
  const distance = (envelope: Envelope) => findMismatches(logged, project(envelope), '').length;
  const values: readonly unknown[] = [true, false, ...Object.values(Object(logged))];
  let nearest = sent;
  for (const [name, modelValue] of Object.entries(sent.message)) {
    if (name === 'kind' || typeof modelValue === 'object') continue;
    for (const value of values.filter((candidate) => typeof candidate === typeof modelValue)) {
      const adjusted = { ...sent, message: { ...nearest.message, [name]: value } };
      if (distance(adjusted) < distance(nearest)) nearest = adjusted;
    }
  }
  return nearest;
}
