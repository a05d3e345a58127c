/** Decides whether a pass covers pauses and partitions without a budget for them. */

import { isLiveness } from '../../../language/property/property.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import type { CheckResult } from '../../../search/engine/result.ts';
import { isWitness } from '../../../search/semantics/evaluate-predicate.ts';

/**
 * A pause or a partition only disables steps for a while, and an asynchronous search already postpones every step for any time. That does
 * not carry over to liveness, whose fairness forbids it, or to connections. A property of whole transitions would also see the fault's own
 * steps, which change none of the states that it compares.
 */
export const coversDelays = (
  { model, environment: { synchronous, connections }, properties }: Configuration,
  result: Pick<CheckResult, 'ignoresFaults' | 'restored'> | undefined,
): boolean =>
  model.kind === 'protocol' &&
  !synchronous &&
  connections.length === 0 &&
  result?.ignoresFaults === true &&
  // A resumed search has not seen all reads.
  result.restored === undefined &&
  properties.every(
    ({ kind, predicate }) =>
      isWitness(kind) || !(isLiveness(kind) || predicate.type === 'transition'),
  );

/** @param fault the name of a budget, or a key of `FAULT_SETTINGS` */
export const onlyDelays = (fault: string): boolean =>
  fault === 'pause' || fault === 'partition' || fault.startsWith('partitions=');

/** The sentence on some faults for which `onlyDelays` holds; empty if there are none. */
export function coveredText(faults: readonly string[]): string {
  const nouns = [
    ...(faults.includes('pause') ? ['pauses'] : []),
    ...(faults.some((fault) => fault !== 'pause') ? ['partitions that only delay messages'] : []),
  ];
  return nouns.length === 0 ? '' : `Also covered: ${nouns.join(', and ')}.`;
}
