/** Explains why the bounds leave a liveness property undecided. */

import { addTo } from '../../../language/collections.ts';
import { joinNames } from '../../../language/values/format.ts';
import type { PrunedExecution } from '../../../search/trace/causes/pruned-execution.ts';
import { manualPage } from '../command-line.ts';
import type { CheckReport } from '../outcome.ts';

/** The liveness properties that the bounds leave undecided: one sentence for all with the same reason. */
export function explainUndecided({ result }: CheckReport): readonly string[] {
  const names = new Map<string, string[]>();
  for (const { name, status, reason, scope, isSkipped } of result.properties) {
    if (status !== 'undecided' || isSkipped || reason === undefined) continue;
    const reasonPhrase = `undecided within the bounds${scope === undefined ? '' : ` of scope '${scope}'`}: ${reason}.`;
    addTo(names, reasonPhrase, `"${name}"`);
  }
  const sentences = Array.from(
    names,
    ([reasonPhrase, all]) => `${joinNames(all)} ${all.length === 1 ? 'is' : 'are'} ${reasonPhrase}`,
  );
  const { foldingFailure } = result;
  return foldingFailure === undefined
    ? sentences
    : [
        ...sentences,
        `Folding the wide gaps between rising numbers did not help: ${foldingFailure}.`,
      ];
}

/** Names the step whose pruning leaves a liveness property undecided. Whether a guard may limit that step depends on its fairness. */
export function explainPruned({ pruned, isPrunedMissing }: CheckReport): readonly string[] {
  const link = `${manualPage('how-to/state-space-explosion')}#undecided-liveness`;
  const page = `To decide the property, see ${link}.`;
  if (isPrunedMissing)
    return [`No such execution is shown, because the search for one reached its limit. ${page}`];
  if (pruned === undefined) return [];
  const { isShortest, step, isFair } = pruned;
  const advice = guardAdvice(pruned);
  const guard =
    advice === undefined
      ? ''
      : ` ${advice} A pass then covers only that many of these steps, and is unreliable if they hinder the awaited work.`;
  return [
    `The trace shows ${isShortest ? 'a shortest' : 'one'} such execution. The pruned step, ${step}, is ${isFair ? 'fair' : 'not fair'}.${guard} ${guard ? `See ${link}.` : page}`,
  ];
}

function guardAdvice({ guards, lastUnfair }: PrunedExecution): string | undefined {
  if (guards.length > 0) return `A guard decides the property: let ${joinNames(guards)}.`;
  return (
    lastUnfair &&
    `The step to guard is ${lastUnfair}, the last one in the trace that is not fair: limit how often it happens, so that the bound is never reached.`
  );
}
