/** Merges the results of a spec's scopes into the single result that is reported, with its diagnostics and traces. */

import { UsageError } from '../language/errors.ts';
import type { Configuration } from '../language/spec/configuration.ts';
import { diagnose } from './diagnostics/diagnose.ts';
import { combineResults } from './engine/combined-result.ts';
import { Deadline } from './engine/limits/deadline.ts';
import { runInMacrotask } from './engine/limits/macrotask.ts';
import type { CheckResult, PropertyResult } from './engine/result.ts';
import { isWitness } from './semantics/evaluate-predicate.ts';
import { traceOf } from './trace/build-trace.ts';
import type { Trace } from './trace/trace.ts';
import { buildTraceOutline } from './trace-outline.ts';

/** The combined result of the scopes of a spec or variant. */
interface ScopedResult {
  readonly result: CheckResult;
  /** The trace of a violation or a witness; undefined if the property has no path. */
  traceOf(property: PropertyResult): Trace | undefined;
}

/** Combines the results of scopes, diagnoses them, and builds their traces. */
export async function combineScopeResults(
  configurations: readonly Configuration[],
  results: readonly CheckResult[],
  keepGoing = false,
  deadline = new Deadline(),
): Promise<ScopedResult> {
  const combined = combineResults(results, configurations[0]?.violates, keepGoing);
  const result = diagnose(configurations, results, allowSkippedWitnesses(configurations, combined));
  const traceOfProperty = (property: PropertyResult) => {
    const scope = property.scope ?? result.scope;
    const configuration = configurations.find((candidate) => candidate.scope === scope);
    return property.trace ?? (configuration && buildTrace(configuration, property, deadline));
  };
  const traces = await runInMacrotask(
    () => new Map(result.properties.map((property) => [property, traceOfProperty(property)])),
  );
  return { result, traceOf: (property) => traces.get(property) };
}

/** A scope that the user has chosen need not reach every witness, so it passes even if its covering search has skipped some. */
function allowSkippedWitnesses(
  [first]: readonly Configuration[],
  result: CheckResult,
): CheckResult {
  const isDecided = ({ kind, status, isSkipped }: PropertyResult) =>
    status !== 'undecided' || (isSkipped === true && isWitness(kind));
  const passes = first?.isOneOfSeveral && result.complete && result.properties.every(isDecided);
  return passes && result.outcome === 'inconclusive' ? { ...result, outcome: 'holds' } : result;
}

/**
 * Rejects options that a covering search (`network: 'any'`) cannot honour: it has a fixed order, keeps its states in memory, and starts in
 * the initial states. If the spec has other scopes too, the options apply to those.
 * @param options whether the user has set each such option, by its name
 * @throws UsageError if one is set, and every configuration has `network: 'any'`
 */
export function rejectOptionsForAnyNetwork(
  configurations: readonly Configuration[],
  options: Readonly<Record<string, unknown>>,
): void {
  const option = Object.keys(options).find((name) => options[name]);
  if (
    option === undefined ||
    configurations.some((candidate) => !candidate.environment.isAnyNetwork)
  )
    return;
  throw new UsageError(
    `${configurations[0]?.spec}: ${option} does not work with network=any, whose covering search keeps sets of states in memory and has an order of its own. Leave it out, or set network=unordered, loss=unlimited and duplication=unlimited.`,
  );
}

/** The trace of a violation or a witness; undefined if the property has no path. */
function buildTrace(
  configuration: Configuration,
  { name, kind, path, reason, stack, rises, fairness, unconfirmed }: PropertyResult,
  deadline: Deadline,
): Trace | undefined {
  if (path === undefined || reason === undefined) return undefined;
  // `rises` gives the growth of rising numbers in each iteration of a cycle.
  const conclusion = { name, kind, reason, stack, rises, fairness };
  const trace = unconfirmed
    ? undefined
    : deadline.attempt(() => traceOf(configuration, path, conclusion)).result;
  return trace ?? buildTraceOutline(configuration, path, conclusion);
}
