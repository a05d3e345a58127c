// Few random invariants depend on a pruned step. These are made from the targets of such steps, so that most of them do.

import { invariant } from '../../../checker/index.ts';
import type { Subject } from '../../../checker/language/model/subject.ts';
import type { Configuration } from '../../../checker/language/spec/configuration.ts';
import { canonicalKey } from '../../../checker/language/values/canonical-key.ts';
import type { StateView } from '../../../checker/search/semantics/state-view.ts';
import { Oracle } from './oracle.ts';
import { type RandomSource, times } from './random-source.ts';

/** A summary of a value that no permutation of process ids changes. */
export const shapeOf = (value: unknown): string =>
  [...canonicalKey(value).replaceAll(/-\d+/g, '')].sort().join('');

/** Draws a test of whether a state agrees with one of some targets in most fields. */
function drawLikeness(targets: readonly StateView[], { below, oneIn }: RandomSource) {
  const target = Object(targets[below(targets.length)]!.view);
  const fields = Object.keys(target).filter(() => !oneIn(4));
  const shapes = fields.map((field) => shapeOf(target[field]));
  return (state: unknown) =>
    fields.every((field, at) => shapeOf(Object(state)[field]) === shapes[at]);
}

/**
 * Replaces the properties by invariants that each forbid one target of a pruned step. If no step is pruned, it sometimes adds a bound
 * that forbids a target too. Returns undefined otherwise, and if numbers are shifted, which would change their shapes.
 */
export function forbiddingPrunedTargets(
  configuration: Configuration,
  oracle: Oracle,
  random: RandomSource,
): readonly [Configuration, Oracle] | undefined {
  if (configuration.rising) return undefined;
  const isPruning = oracle.prunedTargets.length > 0;
  if (!isPruning && !random.oneIn(3)) return undefined;
  const bounded = isPruning ? configuration : withBound(configuration, oracle, random);
  const { prunedTargets = [] } = (isPruning ? oracle : Oracle.of(bounded)) ?? {};
  if (prunedTargets.length === 0) return undefined;
  const properties = times(3, (index) => {
    const isLike = drawLikeness(prunedTargets, random);
    return invariant<Subject>(`beyond ${index}`, (state) => !isLike(state));
  });
  // No property has parameters.
  const beyond = { ...bounded, properties: properties as Configuration['properties'] };
  return [beyond, Oracle.of(beyond)!];
}

function withBound(
  configuration: Configuration,
  { targets }: Oracle,
  random: RandomSource,
): Configuration {
  const isLike = drawLikeness(targets, random);
  const measure = { type: 'state', compute: (state: unknown) => Number(isLike(state)) } as const;
  return {
    ...configuration,
    properties: [],
    bounds: [...configuration.bounds, { name: 'like', limit: 0, measure }],
  };
}
