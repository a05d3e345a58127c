import { expect } from 'vitest';
import type { Configuration } from '../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../checker/search/check.ts';
import type { CheckResult, SearchOptions } from '../../../checker/search/engine/result.ts';
import type { StrategyName } from '../../../checker/search/engine/strategies.ts';
import { explore, type NaiveSearchResult } from './explorer.ts';

/** The audit is off, because it would hide the faults that tests of the engine look for. */
export const searching = (
  strategy: StrategyName,
  options: Partial<SearchOptions> = {},
): SearchOptions => ({ strategy, seed: 1, limits: {}, purpose: 'engine test', ...options });

/** A result without what may differ from run to run. */
export const withoutCosts = ({
  seconds: _,
  bytesPerState: __,
  ...result
}: CheckResult): Partial<CheckResult> => result;

/** The strategies that visit every state. On models this small, a guided search would be its breadth-first round; it has tests of its own. */
const COMPLETE: readonly StrategyName[] = ['bfs', 'dfs'];

/** Expects that complete searches give the results of the reference engine, with valid paths. */
export async function expectAgreement(
  configuration: Configuration,
  findings: NaiveSearchResult,
  options: Partial<SearchOptions> = {},
): Promise<void> {
  for (const strategy of COMPLETE) {
    const result = await checkConfiguration(
      configuration,
      searching(strategy, { keepGoing: true, ...options }),
    );
    expectCompleteResult(result, configuration, findings);
    if (strategy !== 'bfs') continue;
    expect(result.depth, 'depth').toBe(findings.depth);
    expectShortestPaths(result, findings);
  }
}

/** Expects the counts and statuses of the reference explorer, and a path for each violation and witness. */
export function expectCompleteResult(
  result: CheckResult,
  configuration: Configuration,
  findings: NaiveSearchResult,
): void {
  expect(summaryOf(result)).toEqual(expectedOf(configuration, findings));
  expectPaths(result);
}

/** Searches a configuration with both engines, and expects agreement. */
export const expectAgreementOf = (configuration: Configuration): Promise<void> => {
  const findings = explore(configuration);
  if (findings === undefined) throw new Error('the reference explorer has no limit here');
  return expectAgreement(configuration, findings);
};

/** Expects a path for each violated or reached property. `check` itself replays the paths. */
export function expectPaths(result: CheckResult): void {
  for (const { name, status, path } of result.properties)
    expect(path !== undefined, `${name} has a path`).toBe(
      status === 'violated' || status === 'reached',
    );
}

/** Expects that all paths in a result are shortest ones. */
export function expectShortestPaths(
  { properties }: CheckResult,
  { distances }: NaiveSearchResult,
): void {
  for (const { name, path } of properties)
    if (path !== undefined) expect(path.steps.length, name).toBe(distances[name]);
}

const summaryOf = (result: CheckResult) => ({
  outcome: result.outcome,
  complete: result.complete,
  stopped: result.stopped,
  states: result.states,
  transitions: result.transitions,
  cut: Object.fromEntries(result.limits.map(({ name, cut }) => [name, cut])),
  taken: Object.fromEntries(
    result.actions.filter(({ taken }) => taken > 0).map(({ name, taken }) => [name, taken]),
  ),
  statuses: Object.fromEntries(result.properties.map(({ name, status }) => [name, status])),
});

function expectedOf(
  { properties }: Configuration,
  { states, transitions, cut, taken, distances }: NaiveSearchResult,
): ReturnType<typeof summaryOf> {
  const statuses = properties.map(({ name, kind }) => {
    const isFound = distances[name] !== undefined;
    if (kind === 'reachable' || kind === 'reachable-step')
      return [name, isFound ? 'reached' : 'unreachable'] as const;
    return [name, isFound ? 'violated' : 'holds'] as const;
  });
  const isViolated = statuses.some(([, status]) => status === 'violated');
  return {
    outcome: isViolated ? 'violated' : 'holds',
    complete: true,
    stopped: undefined,
    states,
    transitions,
    cut,
    taken,
    statuses: Object.fromEntries(statuses),
  };
}
