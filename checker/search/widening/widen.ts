/**
 * Widening is the second phase of `check --for`: after the declared scopes, it spends the remaining time on larger settings and on guided
 * search.
 */

import type { ParameterValues } from '../../language/model/parameters.ts';
import { hasAnyNetwork } from '../../language/spec/any-network.ts';
import { violates } from '../engine/combined-result.ts';
import type { CheckResult } from '../engine/result.ts';
import { GuidedPlan, type GuidedProgress } from './guided-plan.ts';
import { largerTargets, type Target, unfinishedTargets } from './guided-targets.ts';
import type { KeptSearches } from './kept-searches.ts';
import {
  type Chosen,
  configured,
  isAssumed,
  runPlannedSearch,
  type SearchContext,
  searchedOf,
} from './larger-search.ts';
import type { Situation } from './plan.ts';
import { raisableIn } from './raisable.ts';
import { isCovered } from './results.ts';
import { type Budget, Schedule } from './schedule.ts';
import { smallestViolation } from './smallest.ts';

/** The outcome of the exhaustive search of the declared scopes. */
export interface Scopes {
  /** The results of the scopes that finished. In mutation testing they are those of the original model. */
  readonly complete: readonly CheckResult[];
  /** The scopes in which the search stopped, and those that it never reached. */
  readonly unfinished: readonly Chosen[];
  /** Whether a variant has already violated another property than the one that it declares. Only that one is then reported. */
  readonly isViolated?: boolean;
}

/** The findings of the searches after those of the declared scopes. */
export interface Widened {
  readonly scopes: Scopes;
  /** The exhaustive searches with larger settings. */
  readonly situation: Situation;
  readonly guided: readonly (Target & GuidedProgress)[];
  /** The reasons why the model cannot be checked with some settings. */
  readonly faults: readonly string[];
  readonly seconds: number;
  /** The numbers of exhaustive searches and of guided rounds that earlier runs saved with `--keep`. */
  readonly resumed: { readonly searches: number; readonly rounds: number };
  /** As in `SavedSearches`. */
  readonly isOutdated: boolean;
  /** The violation, with the smallest settings that are known to show it. */
  readonly violated: CheckResult | undefined;
  /** The seed of the search that found it. */
  readonly seed: number;
  /** For a mutant, whether the original model is violated with the same settings. */
  readonly failsAnyway?: boolean;
}

/**
 * Spends the rest of a time budget, unless a property is violated first. If all scopes finished, it goes to exhaustive and guided searches
 * with larger settings, and otherwise to guided search of the unfinished scopes.
 */
export async function widen(
  given: SearchContext,
  declared: Scopes,
  budget: Budget,
  kept?: KeptSearches,
): Promise<Widened> {
  const { spec, variant, options } = given;
  const total = budget.left();
  // Guided search, and the estimates of how a search grows, do not apply to a covering search.
  const isOrdinary = ({ parameters }: Chosen) => !hasAnyNetwork(spec, parameters);
  const scopes = {
    ...declared,
    complete: declared.complete.filter(isOrdinary),
    unfinished: declared.unfinished.filter(isOrdinary),
  };
  const isWithinScopes = scopes.unfinished.length > 0;
  const breaksAssumption = [...scopes.complete, ...scopes.unfinished].some(
    ({ parameters }) => !isAssumed(spec, parameters),
  );
  const context = { ...given, breaksAssumption };
  const { situation, guided } = plansFor(context, scopes, kept);
  const rounds = guided.searched.reduce((sum, one) => sum + one.rounds, 0);
  const resumed = { searches: situation.searched.length, rounds };
  const wanted = variant === undefined ? undefined : spec.variants[variant]?.violates;
  const onResult = () => kept?.save(situation.searched, guided.progress);
  const schedule = new Schedule(context, { situation, guided, onResult }, budget, wanted);
  await schedule.run();
  const { result, seed = options.seed } = schedule.violation ?? {};
  const found = {
    scopes,
    situation,
    guided: guided.searched,
    faults: [...schedule.faults],
    seconds: total - budget.left(),
    resumed,
    isOutdated: kept?.isOutdated ?? false,
    seed,
  };
  const isWanted = result !== undefined && violates(result, wanted);
  if (scopes.isViolated && !isWanted) return { ...found, violated: undefined };
  if (result === undefined || isWithinScopes) return { ...found, violated: result };
  const property = isWanted ? wanted : undefined;
  const violated = await smallestViolation(context, result, situation, property);
  const others = situation.searched.filter(({ end }) => end !== 'violated');
  if (violated.strategy === 'bfs') kept?.save([...others, searchedOf(violated)], guided.progress);
  if (context.removal === undefined) return { ...found, violated };
  const again = { parameters: violated.parameters, seconds: 2 * violated.seconds + 10 };
  const original = await runPlannedSearch({ ...context, removal: undefined }, again);
  return { ...found, violated, failsAnyway: original.searched.end === 'violated' };
}

function plansFor(context: SearchContext, { complete, unfinished }: Scopes, kept?: KeptSearches) {
  const isWithinScopes = unfinished.length > 0;
  const scopes = isWithinScopes ? [] : complete;
  const raisable = raisableIn(
    context.spec,
    scopes.map(({ parameters }) => parameters),
  );
  const situation = {
    scopes: scopes.map((result) => ({ ...searchedOf(result), end: 'complete' }) as const),
    raisable,
    searched: [...(kept?.searched ?? [])],
    earlier: isWithinScopes ? [] : (kept?.earlier ?? []),
    running: [],
  };
  const isValid = (parameters: ParameterValues) =>
    configured(context, { parameters }) !== undefined;
  // Mutation testing looks for a scope to add to the spec, which an exhaustive search must be able to finish.
  const larger = context.removal === undefined ? largerTargets(scopes, raisable, isValid) : [];
  const guided = new GuidedPlan(
    [...unfinishedTargets(unfinished), ...larger],
    kept?.guided ?? [],
    context.options.seed,
    (parameters) =>
      !isWithinScopes &&
      isCovered(parameters, [...situation.scopes, ...situation.searched], raisable),
  );
  return { situation, guided };
}
