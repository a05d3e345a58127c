/**
 * Widening is the second phase of `check --for`: after the declared scopes, it spends the remaining time on larger settings and on guided
 * search.
 */

import { sumOf } from '../../../language/collections.ts';
import type { ParameterValues } from '../../../language/model/parameters.ts';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { expectedViolation } from '../../../language/spec/select-properties.ts';
import { uniqueBy } from '../../../language/values/sort-by-key.ts';
import { accepts } from '../../check.ts';
import { isSymbolic } from '../../engine/kind-traits.ts';
import type { CheckResult } from '../../engine/result.ts';
import { violates } from '../../results/combined-result.ts';
import { settingsToWiden } from '../settings.ts';
import { type SearchContext, satisfiesAssumption, tryConfigure } from '../trial.ts';
import type { ExhaustiveSearches } from './exhaustive-plan.ts';
import { GuidedPlan, type GuidedProgress } from './guided-plan.ts';
import type { PlannedOutcome } from './planned-search.ts';
import { runPlannedSearch, summariseSearch } from './planned-search.ts';
import { type RankedSettings, rankLarger, rankUnfinished } from './ranked-settings.ts';
import type { SavedSearches } from './saved-searches.ts';
import { SearchScheduler, type TimeBudget } from './scheduler.ts';
import { shrinkViolation } from './shrink.ts';
import { isSubsumed } from './summaries.ts';
import { type WideningWarning, warningKey, warningsOfSearch } from './warnings.ts';

/** The outcome of the exhaustive search of the declared scopes. */
export interface ScopeProgress {
  /** The results of the scopes that finished. In mutation testing they are those of the original model. */
  readonly complete: readonly CheckResult[];
  /** The scopes in which the search stopped, and those that it never reached. */
  readonly unfinished: readonly Configuration[];
  /** Whether a variant has already violated another property than the one that it declares. Only that one is then reported. */
  readonly isViolated?: boolean;
}

/** The findings of the searches after those of the declared scopes. */
export interface WideningResult {
  readonly scopes: ScopeProgress;
  /** The exhaustive searches with larger settings. */
  readonly exhaustive: ExhaustiveSearches;
  readonly guided: readonly (RankedSettings & GuidedProgress)[];
  /** The reasons why the model cannot be checked with some settings. */
  readonly errors: readonly string[];
  /** The distinct warnings of these searches, including the resumed ones. */
  readonly warnings: readonly WideningWarning[];
  readonly seconds: number;
  /** The numbers of exhaustive searches and of guided rounds that earlier runs saved with `--keep`. */
  readonly resumed: { readonly searches: number; readonly rounds: number };
  /** Whether the saved searches were discarded, because the program has changed. */
  readonly isOutdated: boolean;
  /** The violation, with the smallest settings that are known to show it. */
  readonly violated: CheckResult | undefined;
  /** The seed of the search that found it. */
  readonly seed: number;
  /** For a mutant, whether the original model is violated with the same settings. */
  readonly originalFails?: boolean;
}

/**
 * Spends the rest of a time budget, unless a property is violated first. If all scopes finished, it goes to exhaustive and guided searches
 * with larger settings, and otherwise to guided search of the unfinished scopes.
 */
export async function widen(
  initial: SearchContext,
  declared: ScopeProgress,
  budget: TimeBudget,
  saved?: SavedSearches,
): Promise<WideningResult> {
  const { spec, variant, selectedProperties, options } = initial;
  const total = budget.secondsLeft();
  // Guided search, and the estimates of how a search grows, apply only to ordinary states.
  const scopes = {
    ...declared,
    complete: declared.complete.filter((result) => !isSymbolic(result)),
    unfinished: declared.unfinished.filter((scope) => accepts(scope, 'budget')),
  };
  const isWithinScopes = scopes.unfinished.length > 0;
  const breaksAssumption = [...scopes.complete, ...scopes.unfinished].some(
    ({ parameters }) => !satisfiesAssumption(spec, parameters),
  );
  const context = { ...initial, breaksAssumption };
  const { exhaustive, guided } = createPlans(context, scopes, saved);
  const rounds = sumOf(guided.searched, (progress) => progress.rounds);
  const resumed = { searches: exhaustive.searched.length, rounds };
  const expected = expectedViolation(spec, variant, selectedProperties);
  let warnings = saved?.warnings ?? [];
  const onResult = (outcome: PlannedOutcome) => {
    const found = warningsOfSearch(outcome, [...scopes.complete, ...scopes.unfinished]);
    warnings = uniqueBy([...warnings, ...found], ({ diagnostic }) => warningKey(diagnostic));
    saved?.save(exhaustive.searched, guided.progress, warnings);
  };
  const plans = { exhaustive, guided, onResult };
  const scheduler = new SearchScheduler(context, plans, budget, expected);
  await scheduler.run();
  const { result, seed = options.seed } = scheduler.violation ?? {};
  const common = {
    scopes,
    exhaustive,
    guided: guided.searched,
    errors: [...scheduler.errors],
    warnings,
    seconds: total - budget.secondsLeft(),
    resumed,
    isOutdated: saved?.isOutdated ?? false,
    seed,
  };
  const isExpected = result !== undefined && violates(result, expected);
  if (scopes.isViolated && !isExpected) return { ...common, violated: undefined };
  if (result === undefined || isWithinScopes) return { ...common, violated: result };
  const property = isExpected ? expected : undefined;
  const violated = await shrinkViolation(context, result, exhaustive, property);
  const others = exhaustive.searched.filter(({ end }) => end !== 'violated');
  if (violated.strategy === 'bfs')
    saved?.save([...others, summariseSearch(violated)], guided.progress, warnings);
  if (context.mutation === undefined) return { ...common, violated };
  const repetition = { parameters: violated.parameters, seconds: 2 * violated.seconds + 10 };
  const original = await runPlannedSearch({ ...context, mutation: undefined }, repetition);
  return { ...common, violated, originalFails: original.summary.end === 'violated' };
}

function createPlans(
  context: SearchContext,
  { complete, unfinished }: ScopeProgress,
  saved?: SavedSearches,
) {
  const isWithinScopes = unfinished.length > 0;
  const scopes = isWithinScopes ? [] : complete;
  const settings = settingsToWiden(
    context.spec,
    scopes.map(({ parameters }) => parameters),
  );
  const exhaustive = {
    scopes: scopes.map((result) => ({ ...summariseSearch(result), end: 'complete' }) as const),
    settings,
    searched: [...(saved?.searched ?? [])],
    earlier: isWithinScopes ? [] : (saved?.earlier ?? []),
    running: [],
  };
  const isValid = (parameters: ParameterValues) =>
    tryConfigure(context, { parameters }) !== undefined;
  // Mutation testing looks for a scope to add to the spec, which an exhaustive search must be able to finish.
  const larger = context.mutation === undefined ? rankLarger(scopes, settings, isValid) : [];
  const guided = new GuidedPlan(
    [...rankUnfinished(unfinished), ...larger],
    saved?.guided ?? [],
    context.options.seed,
    (parameters) =>
      !isWithinScopes &&
      isSubsumed(parameters, [...exhaustive.scopes, ...exhaustive.searched], settings),
  );
  return { exhaustive, guided };
}
