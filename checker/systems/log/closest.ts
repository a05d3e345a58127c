import type { Json } from '../../language/values/canonical.ts';
import {
  fewestMismatches,
  findMismatches,
  type TraceMismatch,
} from '../../search/trace/mismatch.ts';
import type { Part } from './comparison.ts';
import type { Instead } from './follower.ts';

/** What comes closest in the model to a part of a line that does not fit. */
export interface Closest {
  /** The places that differ; undefined if the model has nothing there. */
  readonly places: readonly TraceMismatch[] | undefined;
  /** Whether an equal message was sent, and has been received already. */
  readonly isGone: boolean;
}

export function closestTo({ shown, instead, gone }: Instead, part: Part): Closest {
  // The log must show all fields of a message, but only some of a state.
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
