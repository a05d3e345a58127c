import { replaceClockFunctions, replaceClockObjects } from './clock-functions.ts';
import { isReplaced } from './patch.ts';
import { replaceRandomFunctions } from './random-functions.ts';
import { providers, type VirtualSources } from './sources.ts';

/**
 * Makes a step of a `mutableRole` deterministic, by giving it virtual sources of time and random numbers. The globals are patched on first
 * use, because a model that runs in production (`holds/core`) must keep the real ones.
 */
export function useVirtualSources(sources: () => VirtualSources): void {
  providers.ofStep = sources;
  if (isReplaced(Date)) return;
  replaceClockFunctions();
  replaceClockObjects();
  replaceRandomFunctions();
}
