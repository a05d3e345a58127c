import type { CheckResult } from '../../search/engine/result.ts';

/**
 * The line that qualifies a complete search whose symmetry declaration was tested only in part; empty otherwise.
 * @param option how the user asks for the full test
 */
export function sampledSymmetry(result: CheckResult, option: string): readonly string[] {
  const unproven = (result.scopes ?? [result]).flatMap(({ complete, symmetry }) =>
    complete && symmetry !== false && !symmetry.isProven ? symmetry : [],
  );
  if (unproven.length === 0) return [];
  return unproven.some(({ sampled }) => sampled !== undefined)
    ? [`Symmetry was tested on a sample of the states. To test every state, add ${option}.`]
    : ['Symmetry was tested with a sample of the permutations, so it is not proven.'];
}
