import type { SearchOptions } from './result.ts';
import type { RunningProfile } from './state-parts.ts';
import { isPartial } from './strategies.ts';

/** The time after which a search counts as long, in seconds. */
export const LONG_SEARCH = 10;

/** Measuring delays the search, so its one sample has only about this many characters of JSON. */
const SAMPLE_SIZE = 2 ** 16;

/**
 * Adds a profile of the states to the progress reports of a long search.
 * @param measure runs at a time that depends on the machine, so it must not change the search, not even by interning a value
 */
export function withProfile(
  options: SearchOptions,
  measure: (sampleSize: number) => RunningProfile,
): SearchOptions {
  const { onProgress, round } = options;
  if (onProgress === undefined || isPartial(round)) return options;
  let profile: RunningProfile | undefined;
  return {
    ...options,
    onProgress(progress) {
      if (progress.seconds >= LONG_SEARCH) profile ??= measure(SAMPLE_SIZE);
      onProgress({ ...progress, ...(profile && { profile }) });
    },
  };
}
