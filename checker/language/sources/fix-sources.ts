import { replaceClockFunctions, replaceClockObjects } from './clock-functions.ts';
import { isReplaced } from './patch.ts';
import { replaceRandomFunctions } from './random-functions.ts';
import { providers, type VirtualSources } from './sources.ts';

/** Gives a step of a mutable role its clock and its random numbers. The globals are replaced only now, because a service must keep them. */
export function fixSources(sources: () => VirtualSources): void {
  providers.ofStep = sources;
  if (isReplaced(Date)) return;
  replaceClockFunctions();
  replaceClockObjects();
  replaceRandomFunctions();
}
