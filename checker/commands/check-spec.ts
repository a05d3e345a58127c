// The check of a whole spec, which the command line and the library share.

import { sumOf } from '../language/collections.ts';
import { type Configuration, configureScopes } from '../language/spec/configuration.ts';
import type { CheckReport } from '../output/report/outcome.ts';
import { checkConfiguration } from '../search/check.ts';
import { isRequested } from '../search/engine/purposes.ts';
import {
  type CheckResult,
  RESULT_NOT_NEEDED,
  type SearchLimits,
  type SearchOptions,
} from '../search/engine/result.ts';
import { searchFor } from '../search/engine/search-for.ts';
import type { SearchRunner } from '../search/engine/search-runner.ts';
import { Deadline } from '../search/limits/deadline.ts';
import { runAttributed } from '../search/limits/running-call.ts';
import { limitsAfter } from '../search/limits/stopwatch.ts';
import { violates } from '../search/results/combined-result.ts';
import { combineScopeResults } from '../search/results/scope-results.ts';
import { startAll } from './batch.ts';
import { validateDurability } from './broken-variants.ts';
import { excuseUnusedCode, refuteVacuity, type VariantSource } from './caught-variants.ts';

/** `strategy`, `seed` and `limits.states` default to the search that the variant declares. The limits apply to all scopes together. */
interface SpecCheckOptions extends Omit<SearchOptions, 'strategy' | 'seed'> {
  readonly strategy?: SearchOptions['strategy'] | undefined;
  readonly seed?: number | undefined;
  /** Whether a time budget replaces the state limit that the variant declares. */
  readonly hasTimeBudget?: boolean;
  /** Whether the runner accepts a search before the previous one has ended. */
  readonly isParallel?: boolean;
  /** The spec whose variants may show that a property is not vacuous, and the runner for their searches. Marking needless faults requires it too. */
  readonly variants?:
    | (Pick<VariantSource, 'spec' | 'savedTraceOf'> & { readonly runSearch?: SearchRunner })
    | undefined;
}

/** Calls `configureScopes` so that the supervisor can name the model if its definition hangs. */
export const buildScopes: typeof configureScopes = (spec, ...args) =>
  runAttributed(`${spec.name}: the definition of the model`, () => configureScopes(spec, ...args));

/** The state limit of such a search, unless the variant declares one. */
const MAX_VARIANT_STATES = 1_000_000;

/**
 * Checks a spec, a variant or a mutant in its scopes, in order. Stops when a search is cut short and, without `keepGoing`, at a violation.
 * A variant stops only at the property that it must violate.
 * @param configurations one for each scope
 */
export async function checkSpec(
  configurations: readonly Configuration[],
  { hasTimeBudget, isParallel, variants, ...options }: SpecCheckOptions,
  runSearch: SearchRunner = checkConfiguration,
): Promise<CheckReport> {
  const { model, violates: expected, search: declaredSearch = {} } = configurations[0]!;
  const { strategy = declaredSearch.strategy ?? 'bfs', seed = declaredSearch.seed ?? 1 } = options;
  const { keepGoing, signal } = options;
  const hasUserLimit = hasTimeBudget || options.limits.states !== undefined;
  const declaredLimit = hasUserLimit ? undefined : declaredSearch.maxStates;
  const limits = { ...options.limits, ...(declaredLimit && { states: declaredLimit }) };
  const results: CheckResult[] = [];
  const finished = new AbortController();
  const search = (configuration: Configuration) =>
    runSearch(configuration, {
      ...options,
      strategy,
      seed,
      limits: remainingLimits(limits, results),
      ...(signal && { signal: AbortSignal.any([signal, finished.signal]) }),
    });
  // The original model is searched in every scope. Without a shared limit, these searches do not depend on each other.
  const isUnlimited = limits.states === undefined && limits.seconds === undefined;
  const startsAll = isParallel && isUnlimited && strategy !== 'guided' && expected === undefined;
  const jobs = startsAll ? startAll(configurations, search) : [];
  for (const [index, configuration] of configurations.entries()) {
    const result = await (jobs[index] ?? search(configuration));
    results.push(result);
    if (isCutShort(result) || (!keepGoing && violates(result, expected))) break;
  }
  await validatePass(configurations, results, { ...options, variants });
  const deadline = new Deadline(remainingLimits(limits, results).seconds, signal);
  const tested = await withVariantEvidence(configurations, results, { ...options, variants });
  const combined = await combineScopeResults(configurations, tested, {
    spec: variants?.spec,
    keepGoing,
    deadline,
  });
  finished.abort(RESULT_NOT_NEEDED);
  return {
    ...combined,
    kind: model.kind,
    violates: expected,
    declaredFaults: configurations[0]!.declaredFaults,
    isOneOfSeveral: configurations[0]!.isOneOfSeveral,
    uncheckedProperties: configurations[0]!.unchecked?.map(({ name }) => name),
    omittedScopes: configurations[0]!.omittedScopes,
    // With `--for`, the unstarted scopes are searched later.
    unstartedScopes: hasTimeBudget ? [] : unstartedScopes(configurations, results),
    limits,
    declaredLimit,
    seed,
  };
}

/** Raises the errors that wait for a pass. A search that serves another has none, because the check as a whole may find a violation. */
async function validatePass(
  configurations: readonly Configuration[],
  results: readonly CheckResult[],
  options: SpecCheckOptions,
): Promise<void> {
  const isPass = results.every((result) => result.complete && !violates(result));
  if (isPass && isRequested(options))
    await validateDurability(configurations, options.variants?.spec);
}

const isCutShort = ({ complete, outcome }: CheckResult): boolean =>
  !complete && outcome === 'inconclusive';

function unstartedScopes(scopes: readonly Configuration[], results: readonly CheckResult[]) {
  const rest = results.some(isCutShort) ? scopes.slice(results.length) : [];
  return rest.flatMap(({ scope }) => scope ?? []);
}

/** After a pass of the original model, searches the variants that may refute a warning, within the limits that remain. */
async function withVariantEvidence(
  configurations: readonly Configuration[],
  results: readonly CheckResult[],
  { variants, ...options }: SpecCheckOptions,
): Promise<readonly CheckResult[]> {
  const { limits, signal } = options;
  const configuration = configurations[0]!;
  const isPass = results.every(({ outcome }) => outcome === 'holds');
  if (!variants || !isPass || configuration.variant !== undefined) return results;
  const searched = [...results];
  const search = async (scopes: readonly Configuration[], maxStates = Infinity) => {
    const parent = { ...options, limits: remainingLimits(limits, searched) };
    const budget = scopes[0]!.search?.maxStates ?? MAX_VARIANT_STATES;
    // The reference engine cannot follow another strategy that the variant declares.
    const strategy = options.engine === 'reference' ? 'bfs' : undefined;
    const own = { strategy, limits: { states: Math.min(budget, maxStates) } } as const;
    const report = await searchFor('variant', parent, scopes, own, (...search) =>
      checkSpec(...search, variants.runSearch),
    );
    searched.push(report.result);
    return report;
  };
  const source = { ...variants, search, limits: remainingLimits(limits, results), signal };
  return excuseUnusedCode(
    configurations,
    await refuteVacuity(configurations, results, source),
    source,
  );
}

function remainingLimits(limits: SearchLimits, results: readonly CheckResult[]): SearchLimits {
  const elapsed = sumOf(results, ({ seconds, restored }) => seconds - (restored?.seconds ?? 0));
  const states = (limits.states ?? Infinity) - sumOf(results, (result) => result.states);
  return {
    ...limitsAfter(limits, elapsed),
    ...(states < Infinity && { states: Math.max(1, states) }),
  };
}
