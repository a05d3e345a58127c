/** Chooses the remedies for an unfinished search by trying each change in a short search, which also runs all of Holds's validation. */

import { LimitReached, ModelError, UsageError } from '../../../language/errors.ts';
import { NO_EXCEPTION } from '../../../language/model/built-in-properties.ts';
import { type Selection, selectionOf } from '../../../language/spec/selection.ts';
import type { Spec } from '../../../language/spec/spec.ts';
import { checkCommand } from '../../../output/report/check-command.ts';
import { type CheckReport, sizeText } from '../../../output/report/outcome.ts';
import { searchesOf } from '../../../output/report/scopes-section.ts';
import { livenessRecipe } from '../../../output/report/verdict.ts';
import { checkConfiguration, chooseSearch } from '../../../search/check.ts';
import { violates } from '../../../search/combined-result.ts';
import { isSymbolic } from '../../../search/engine/kind-traits.ts';
import type { CheckResult } from '../../../search/engine/result.ts';
import { startStopwatch } from '../../../search/limits/stopwatch.ts';
import type { CheckRequest } from '../request.ts';
import { buildScopes } from '../search-scopes.ts';
import { type Change, changesFor } from './changes.ts';

const MAX_REMEDIES = 3;
/** The limits on the states of one trial, and on the time of all. */
const MAX_STATES = 200_000;
const MAX_SECONDS = 20;
/** A state of a symbolic search counts as this many ordinary ones, because it takes much longer. */
const SYMBOLIC_COST = 20;

interface Trial extends Change {
  readonly result: CheckResult;
}

/** Returns undefined if Holds rejects the change, or if it does not apply. */
type RunTrial = (change: Change) => Promise<Trial | undefined>;

/** @param isOnlySpec whether the command checks no other spec, which might reject the same settings */
export async function findRemedies(
  spec: Spec,
  report: CheckReport,
  request: CheckRequest,
  isOnlySpec: boolean,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const search = searchesOf(report.result).at(-1)!;
  // These options ask for a partial search, or for a large one.
  const isDeliberate =
    request.time ??
    request.from ??
    request.disk ??
    request.queue ??
    request.limits.depth ??
    report.declaredLimit;
  if (isDeliberate || request.format === 'json' || search.strategy === 'random') return [];
  if (search.parts === undefined || report.result.outcome !== 'inconclusive') return [];
  const scope = buildScopes(spec, selectionOf(search))[0]!;
  const run = trialRunner(spec, search, report, signal);
  // Limiting the parts that grow fastest reveals those that grow slowly.
  const growth = changesFor(spec, scope, search.parts)[0]?.[0];
  const revealed = (growth && (await run(growth)))?.result.parts ?? [];
  // Another scope may be responsible for the witnesses that this one has not reached.
  const required = search.properties.filter(
    ({ status }) => status === 'reached' || !scope.isOneOfSeveral,
  );
  const trials = new Map<string, Trial>();
  for (const series of changesFor(spec, scope, [...search.parts, ...revealed])) {
    const trial = await bestOf(series, run, new Set(required.map(({ name }) => name)));
    if (trial && !trials.has(keyOf(trial))) trials.set(keyOf(trial), trial);
    if (trial && trial.result.stopped === undefined) break;
  }
  const rankOf = ({ result }: Trial) => (result.stopped === undefined ? 0 : 1);
  const ranked = [...trials.values()].sort((a, b) => rankOf(a) - rankOf(b));
  return ranked.slice(0, MAX_REMEDIES).map(({ text, code, result }, index) => {
    const lines = code ?? [isOnlySpec ? checkCommand(spec, result) : scopeCode(spec, result)];
    return [`Remedy ${index + 1}: ${text} ${outcomeText(result)}`, ...lines].join('\n');
  });
}

function trialRunner(
  spec: Spec,
  search: CheckResult,
  { limits }: CheckReport,
  signal: AbortSignal,
): RunTrial {
  const elapsed = startStopwatch();
  const allowed = search.stopped === 'interrupted' ? search.seconds : (limits.seconds ?? Infinity);
  return async (change) => {
    const selection = { ...selectionOf(search), set: { ...search.set, ...change.set } };
    // Each trial leaves half of the remaining time to the later ones.
    const seconds = Math.max(0, Math.min(MAX_SECONDS, allowed / 4) - elapsed()) / 2;
    const options = { strategy: 'bfs', seed: 1, symmetry: true, audit: false, signal } as const;
    try {
      const scope = buildScopes(change.spec ?? spec, selection)[0]!;
      const kind = chooseSearch(scope).name;
      const cost = isSymbolic({ kind }) && !isSymbolic(search) ? SYMBOLIC_COST : 1;
      const states = Math.ceil(Math.min(limits.states ?? Infinity, MAX_STATES) / cost);
      const result = await checkConfiguration(scope, {
        ...options,
        limits: { ...limits, states, seconds },
      });
      return isUsable(change, result) ? { ...change, result } : undefined;
    } catch (error) {
      if ([ModelError, UsageError, LimitReached].some((kind) => error instanceof kind))
        return undefined;
      throw error;
    }
  };
}

/** Settings are validated before a search, but only a trial that has begun validates an edit. */
const isUsable = ({ code, applies }: Change, result: CheckResult): boolean =>
  (code === undefined || result.states > 0) &&
  !violates(result, NO_EXCEPTION) &&
  applies?.(result) !== false;

/** Prefers the second change of a series whose trial ends with the required witnesses, because the first leaves little room for bugs. */
async function bestOf(series: readonly Change[], run: RunTrial, required: ReadonlySet<string>) {
  let best: Trial | undefined;
  for (const change of new Map(series.map((one) => [keyOf(one), one])).values()) {
    const trial = await run(change);
    const lost = trial?.result.properties.filter(({ status }) => status === 'unreachable');
    if (trial === undefined || lost?.some(({ name }) => required.has(name))) continue;
    if (trial.result.stopped !== undefined) return best ?? trial;
    if (best !== undefined || trial.result.states > MAX_STATES / 10) return trial;
    best = trial;
  }
  return best;
}

const keyOf = ({ set, text, code }: Change): string => JSON.stringify(set ?? [text, code]);

const scopeCode = ({ scopes }: Spec, { scope = 'small', set }: Selection): string =>
  `scopes: ${JSON.stringify({ ...scopes, [scope]: { ...scopes[scope], ...set } })},`;

function outcomeText(result: CheckResult): string {
  if (result.outcome === 'violated') return 'A trial found a violation.';
  if (!result.complete) return 'A short trial did not finish.';
  const isOpen = result.properties.some(
    ({ status, isSkipped }) => status === 'undecided' && !isSkipped,
  );
  return `A trial finished with ${sizeText(result)}${isOpen ? `, but a bound left liveness undecided. ${livenessRecipe()}` : '.'}`;
}
