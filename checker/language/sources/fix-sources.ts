import { replaceClockFunctions, replaceClockObjects } from './clock-functions.ts';
import { isReplaced } from './patch.ts';
import { replaceRandomFunctions } from './random-functions.ts';
import { providers, type VirtualSources } from './sources.ts';

/**
 * Makes a step of a mutable role deterministic, by giving it a virtual clock and seeded random numbers. The globals are patched on first
 * use, because a service under `holds/core` must keep the real ones.
 */
export function fixSources(sources: () => VirtualSources): void {
  providers.ofStep = sources;
  if (isReplaced(Date)) return;
  replaceClockFunctions();
  replaceClockObjects();
  replaceRandomFunctions();
}
