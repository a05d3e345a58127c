/**
 * In a synchronous network, bystanders must keep taking steps, so a shortest counterexample spends its spare faults on silencing them.
 * `search/state-search/fewer-faults.ts` removes only faults that save no steps. This looks for a longer trace without them, with the very settings that
 * the report then prints.
 */

import { ignoringErrors, LimitReached, ModelError, UsageError } from '../../language/errors.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { FAULT_TABLE } from '../../language/spec/fault-table.ts';
import { faultSettingsOf, type ProtocolFault } from '../../language/spec/faults.ts';
import { type Selection, selectionOf } from '../../language/spec/selection.ts';
import type { Spec } from '../../language/spec/spec.ts';
import { checkCommand } from '../../output/report/check-command.ts';
import { type CheckReport, failureToShow, type LowerBudgets } from '../../output/report/outcome.ts';
import { chooseSearch } from '../../search/check.ts';
import type { PropertyResult } from '../../search/engine/result.ts';
import { searchFor } from '../../search/engine/search-for.ts';
import { limitsAfter, startStopwatch } from '../../search/limits/stopwatch.ts';
import { isWitness } from '../../search/semantics/evaluate-predicate.ts';
import { faultsIn } from '../../search/state-search/fewer-faults.ts';
import { buildScopes } from '../check-spec.ts';
import type { CheckRequest } from './request.ts';
import { type CommandContext, interruptible } from './search-scopes.ts';
import type { SearchSession } from './search-variant.ts';

/** Each search may visit as many states as the check has, within this range. All together may visit twice as many. */
const STATES = { min: 20_000, max: 150_000 };

/** Returns undefined unless a replay has confirmed a violation of the reported property with lower budgets. */
export async function findLowerBudgets(
  spec: Spec,
  configurations: readonly Configuration[],
  report: CheckReport,
  request: CheckRequest,
  context: CommandContext,
): Promise<LowerBudgets | undefined> {
  const { result } = report;
  const failure = failureToShow(report);
  const scope = configurations.find((one) => one.scope === (failure?.scope ?? result.scope));
  if (!failure || !scope?.environment.synchronous || chooseSearch(scope).name !== 'states')
    return undefined;
  if (request.format === 'json' || request.from !== undefined || result.stopped === 'interrupted')
    return undefined;
  return interruptible(context.io, (signal) =>
    tryBudgets(spec, scope, failure, report, { request, context, signal }),
  );
}

async function tryBudgets(
  spec: Spec,
  scope: Configuration,
  failure: PropertyResult,
  { result, limits: allowed }: CheckReport,
  { request, context, signal }: SearchSession,
): Promise<LowerBudgets | undefined> {
  const seconds = startStopwatch();
  const states = Math.min(Math.max(result.states, STATES.min), STATES.max);
  const options = scope.search?.strategy ? ['--strategy', 'bfs'] : [];
  const isSame = ({ name, status, unconfirmed }: PropertyResult) =>
    name === failure.name && status === 'violated' && !unconfirmed;
  let statesLeft = 2 * states;
  for (const budgets of budgetsToTry(scope, faultsIn(failure))) {
    const limits = limitsAfter(allowed, result.seconds + seconds());
    if (statesLeft <= 0 || signal.aborted || (limits.seconds ?? Infinity) <= 0) break;
    const selection = selectionWith(scope, budgets, failure.name);
    const [lowered] = ignoringErrors(() => buildScopes(spec, selection)) ?? [];
    if (lowered === undefined) continue;
    const parent = { ...request, limits, signal };
    const own = {
      strategy: 'bfs',
      seed: 1,
      limits: { states: Math.min(states, statesLeft) },
    } as const;
    const found = await searchFor('fewer faults', parent, lowered, own, context.runSearch).catch(
      ignoreFailure,
    );
    if (found?.properties.some(isSame))
      return { budgets, command: checkCommand(spec, selection, options) };
    statesLeft -= found?.states ?? states;
  }
  return undefined;
}

/** No faults at all, because that search is the smallest and says the most; then none of one kind; then one fewer of a kind. */
function budgetsToTry(
  scope: Configuration,
  used: readonly ProtocolFault[],
): readonly LowerBudgets['budgets'][] {
  // A fault that needs another, as a restart needs a crash, ends with it.
  const allowed = faultSettingsOf(scope).filter(
    (fault) => scope.environment.budget[fault] > 0 && !FAULT_TABLE[fault].needs,
  );
  const kinds = [...new Set(used)];
  const none = allowed
    .toSorted((a, b) => Number(kinds.includes(b)) - Number(kinds.includes(a)))
    .map((fault) => [fault, 0] as const);
  const fewer = kinds
    .map((fault) => [fault, used.filter((one) => one === fault).length - 1] as const)
    .filter(([, budget]) => budget > 0);
  return [
    ...(kinds.length > 0 && allowed.length > 1 ? [none] : []),
    ...[...kinds.map((fault) => [fault, 0] as const), ...fewer].map((budget) => [budget]),
  ];
}

/** Selects the property too, if the search might otherwise end at the violation of another. */
function selectionWith(
  scope: Configuration,
  budgets: LowerBudgets['budgets'],
  property: string,
): Selection {
  const hasOthers =
    scope.violates !== property &&
    scope.properties.some(({ name, kind }) => name !== property && !isWitness(kind));
  return {
    ...selectionOf(scope),
    set: { ...scope.set, ...Object.fromEntries(budgets) },
    ...(hasOthers && { selectedProperties: [property] }),
  };
}

/** Whatever goes wrong with other settings, it must not cost the counterexample. */
function ignoreFailure(error: unknown): undefined {
  if (![ModelError, UsageError, LimitReached].some((type) => error instanceof type)) throw error;
}
