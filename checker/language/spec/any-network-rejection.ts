/** The message for a model that `network: 'any'` does not apply to. Some features are known before the search, and others only during it. */

import { adversaryOf } from '../model/adversary/definition.ts';
import type { ModelInstance } from '../model/instance.ts';
import { joinNames } from '../values/format.ts';

/**
 * It never advises dropping a feature, because the bug may lie there.
 * @param features clauses that complete "because"
 */
export function doesNotApply(features: readonly string[], model?: ModelInstance): string {
  const remedy =
    model && adversaryOf(model)
      ? 'The adversary needs this network, so it can attack only a simpler model, whose pass says nothing about the omitted part.'
      : 'Keep the model and its faults, and check them without this network. If that search is too large, see the other remedies in docs/how-to/state-space-explosion.md.';
  return `network=any does not apply to this model, because ${joinNames(features, 'conjunction', Infinity)}. ${remedy}`;
}
