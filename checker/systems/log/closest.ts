/**
 * For a log line that does not match, finds the most similar state or message of the model, so that the report can list just the fields
 * that differ.
 */

import type { Json } from '../../language/values/canonical.ts';
import {
  fewestMismatches,
  findMismatches,
  type TraceMismatch,
} from '../../search/trace/mismatch.ts';
import type { Part } from './comparison.ts';
import type { Instead } from './follower.ts';

export interface Closest {
  /** The fields that differ; undefined if the model has nothing to compare with. */
  readonly places: readonly TraceMismatch[] | undefined;
  /** Whether an equal message was sent, but has already been received. */
  readonly isGone: boolean;
}

export function closestTo({ shown, instead, gone }: Instead, part: Part): Closest {
  // A log must contain all fields of a message, but only some of a state.
  const isWhole = part === 'sends' || part === 'unsent';
  const among = (all: readonly Json[]) =>
    fewestMismatches(
      all.map((one) =>
        findMismatches(shown, one, '').filter(({ trace }) => isWhole || trace !== 'missing'),
      ),
    );
  const [here, before] = [among(instead), among(gone)];
  const isNearer = here === undefined || (before && before.length < here.length);
  return { places: isNearer ? before : here, isGone: before?.length === 0 };
}
