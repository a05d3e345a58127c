/** Explains why the bounds leave a liveness property undecided, and what to try. */

import { addTo } from '../../../language/collections.ts';
import { FAULTS } from '../../../language/spec/faults.ts';
import { joinNames } from '../../../language/values/format.ts';
import { manualPage, shellQuote } from '../command-line.ts';
import type { CheckReport } from '../outcome.ts';

/** The liveness properties that the bounds leave undecided: one sentence for all with the same reason. */
export function explainUndecided({ result }: CheckReport): readonly string[] {
  const names = new Map<string, string[]>();
  for (const { name, status, reason, scope, isSkipped } of result.properties) {
    if (status !== 'undecided' || isSkipped || reason === undefined) continue;
    const reasonPhrase = `undecided within the bounds${scope === undefined ? '' : ` of scope '${scope}'`}: ${reason}.`;
    addTo(names, reasonPhrase, `"${name}"`);
  }
  return Array.from(
    names,
    ([reasonPhrase, all]) => `${joinNames(all)} ${all.length === 1 ? 'is' : 'are'} ${reasonPhrase}`,
  );
}

/** Advice for a liveness property that is undecided because a bound prunes an execution. */
export function prunedAdvice({ pruned, isPrunedMissing, result }: CheckReport): readonly string[] {
  if (isPrunedMissing)
    return [
      'No such execution is shown, because the search for one reached its limit.',
      ...(result.rising ? [] : [livelockAdvice('an execution can continue forever')]),
    ];
  if (pruned === undefined) return [];
  const { trace, bound, isShortest } = pruned;
  const kinds = new Set<string>(trace.steps.map(({ transition }) => transition.kind));
  const faults = FAULTS.filter((fault) => fault !== 'restart' && kinds.has(fault));
  const noFaults = faults.map((fault) => `${fault}=0`).join();
  return [
    `The trace shows ${isShortest ? 'a shortest' : 'one'} such execution. If a few more steps would settle the property, raise the bound: --set ${bound.label}=${bound.limit + 1}.`,
    bound.measure.type === 'range' && !bound.measure.fromFirst
      ? spreadAdvice(bound.measure.family, pruned.crashedLaggard)
      : livelockAdvice('it can continue like this forever'),
    ...(noFaults
      ? [`To rule out this execution, leave out its faults (--set ${shellQuote(noFaults)}).`]
      : []),
  ];
}

/** Explains why rising numbers, which the model already has, show no cycle. */
function spreadAdvice(family: string, crashed: string | undefined): string {
  const holder = crashed === undefined ? 'Part of the state' : `The crashed process ${crashed}`;
  return `${holder} keeps an old ${family} while the others rise, so their distance grows and no state repeats. If the trace can continue like this forever, it may be a livelock that no bound is large enough to show.`;
}

export const livelockAdvice = (condition: string): string =>
  `If ${condition}, this may be a livelock, and no bound is large enough to show it. Declare a growing counter with rising(), so that Holds can find the cycle: see "Liveness when terms grow" in ${manualPage('how-to/state-space-explosion')}.`;
