/**
 * Runs a variant, for every command that needs one. A variant is a deliberate bug that must violate a property. As in a control experiment,
 * the original model must not violate it with the same settings, or the variant proves nothing.
 */

import { filterEntries } from '../language/collections.ts';
import { ModelError, UsageError } from '../language/errors.ts';
import { NO_EXCEPTION } from '../language/model/built-in-properties.ts';
import { type Configuration, configureScopes } from '../language/spec/configuration.ts';
import type { Spec } from '../language/spec/spec.ts';
import { changesModel } from '../language/spec/variant.ts';
import { areEqualJson } from '../language/values/canonical.ts';
import type { VariantCheck } from '../output/report/details.ts';
import { type CheckReport, failureToShow, isFailed } from '../output/report/outcome.ts';
import { accepts, chooseSearch } from '../search/check.ts';
import { findViolatedScope } from '../search/confirmation/violation-replay.ts';
import { isSymbolic } from '../search/engine/kind-traits.ts';
import type { CheckResult, SearchLimits, Stop } from '../search/engine/result.ts';
import { Deadline } from '../search/limits/deadline.ts';
import { runAttributed } from '../search/limits/running-call.ts';
import { limitsAfter } from '../search/limits/stopwatch.ts';
import { combineProperties, violates } from '../search/results/combined-result.ts';
import type { Trace } from '../search/trace/trace.ts';

/** Every control search begins with one of this size, so that all commands reject the variants that the cheapest one rejects. */
const BRIEF_CONTROL = { states: 2_000, otherUnits: 50 };

/** The state limit of a thorough control search after a violation that may be far too deep for breadth-first search. */
const DEEP_BUG_CONTROL_STATES = 20_000;

export interface VariantOptions {
  /** The limits of the variant's search. Its control shares the time. */
  readonly limits: SearchLimits;
  readonly signal?: AbortSignal | undefined;
  /** A saved counterexample, which spares the search if it still is one. */
  readonly savedTrace?: Trace | undefined;
  search(): Promise<CheckReport>;
  readonly control?: Control | undefined;
}

/** How to search the original model. */
interface Control {
  /** The scopes in which the command checks the original model anyway. */
  readonly checked: readonly Configuration[];
  /** How far to search after the replay. A thorough search goes at least as deep as the variant's counterexample. */
  effortIn(original: Configuration): 'none' | 'brief' | 'thorough';
  /** Searches breadth-first. */
  search(originals: readonly Configuration[], limits: SearchLimits): Promise<CheckReport>;
}

interface ControlResult {
  /** Whether the original model fails the variant's property too, or throws an exception. */
  readonly originalFails?: true;
  readonly originalThrows?: true;
  /** The limit that cut the search of the original model short. */
  readonly controlStop?: Stop | undefined;
}

/** A variant that makes a witness unreachable is caught without a scope or a trace. */
export interface VariantRun extends ControlResult {
  readonly status: VariantCheck['status'];
  readonly scope?: Configuration | undefined;
  readonly trace?: Trace | undefined;
  /** Absent if the saved trace spared the search. */
  readonly report?: CheckReport;
}

/** Finds the violation of a variant, and then looks for it in the original model. Each step replays a trace before it searches. */
export async function runVariant(
  spec: Spec,
  scopes: readonly Configuration[],
  options: VariantOptions,
): Promise<VariantRun> {
  const { control, signal } = options;
  const run = await findViolation(scopes, options);
  // The original model need not allow a prefix, and a search from the start to that depth would hardly end.
  if (!control || run.status !== 'caught' || run.report?.result.prefix !== undefined) return run;
  const originals = originalScopes(spec, run.scope ? [run.scope] : scopes);
  const isChecked = ({ parameters }: Configuration) =>
    control.checked.some((scope) => areEqualJson(scope.parameters, parameters));
  if (originals.every(isChecked)) return run;
  const limits = limitsAfter(options.limits, run.report?.result.seconds ?? 0);
  const deadline = new Deadline(limits.seconds, signal);
  if (run.trace && (await findViolatedScope(run.trace, originals, deadline)))
    return { ...run, originalFails: true };
  const effort = control.effortIn(originals[0]!);
  if (effort === 'none') return { ...run, controlStop: 'states' };
  const attempts = controlLimits(originals[0]!, effort === 'thorough' ? run.report : undefined);
  return { ...run, ...(await searchOriginal(originals, attempts, control, limits)) };
}

async function findViolation(
  scopes: readonly Configuration[],
  { savedTrace, search, limits, signal }: VariantOptions,
): Promise<VariantRun> {
  if (savedTrace !== undefined && savedTrace.property.name === scopes[0]?.violates) {
    const scope = await findViolatedScope(savedTrace, scopes, new Deadline(limits.seconds, signal));
    if (scope) return { status: 'caught', scope, trace: savedTrace };
  }
  const report = await search();
  const status = statusOf(report, scopes.length);
  const failure = failureToShow(report);
  if (status !== 'caught' || !failure || !violates(report.result, report.violates))
    return { status, report };
  const scope = scopes.find((one) => one.scope === (failure.scope ?? report.result.scope));
  return { status, report, scope, trace: report.traceOf(failure) };
}

export const isExhaustive = (result: CheckResult, scopeCount: number): boolean =>
  (result.scopes ?? [result]).filter(({ complete }) => complete).length === scopeCount;

/** The combined result describes only one scope if another property is violated, so this reads those of all scopes. */
function statusOf({ result, violates }: CheckReport, scopeCount: number): VariantRun['status'] {
  const results = result.scopes ?? [result];
  const property = combineProperties(results).find(({ name }) => name === violates);
  if (property !== undefined && isFailed(property)) return 'caught';
  if (property?.status === 'reached') return 'missed';
  return isExhaustive(result, scopeCount) && property?.status !== 'undecided'
    ? 'missed'
    : 'undecided';
}

/**
 * Some scopes of a variant without its change. If that is to the model, the variant's settings stay. There are none if the original model
 * rejects these settings, for example in `assume`.
 */
function originalScopes(spec: Spec, scopes: readonly Configuration[]): readonly Configuration[] {
  const configure = ({ variant: name = '', scope, set: given = {} }: Configuration) => {
    const variant = spec.variants[name]!;
    const set = changesModel(variant)
      ? { ...variant.set, ...given }
      : filterEntries(given, ([setting]) => !(setting in variant.set));
    const originals = configureScopes(spec, { scope, set, selectedProperties: [variant.violates] });
    return originals.map((original) => ({ ...original, violates: variant.violates }));
  };
  try {
    return runAttributed(`${spec.name}: the definition of the model`, () =>
      scopes.flatMap(configure),
    );
  } catch (error) {
    if (error instanceof ModelError || error instanceof UsageError) return [];
    throw error;
  }
}

async function searchOriginal(
  originals: readonly Configuration[],
  attempts: readonly SearchLimits[],
  control: Control,
  allowed: SearchLimits,
): Promise<ControlResult> {
  let limits = allowed;
  let controlStop: Stop | undefined;
  for (const own of attempts) {
    const search = control.search(originals, combinedLimits(limits, own));
    const report = await (own === attempts.at(-1) ? search : search.catch(ignoreModelError));
    if (report === undefined) continue;
    const status = statusOf(report, originals.length);
    if (status !== 'undecided') return status === 'caught' ? { originalFails: true } : {};
    if (violates(report.result, NO_EXCEPTION)) return { originalFails: true, originalThrows: true };
    controlStop = report.result.stopped;
    if (controlStop !== 'states') break;
    limits = limitsAfter(limits, report.result.seconds);
  }
  return controlStop === 'depth' ? {} : { controlStop };
}

function combinedLimits(allowed: SearchLimits, own: SearchLimits): SearchLimits {
  const states = Math.min(own.states ?? Infinity, allowed.states ?? Infinity);
  return { ...allowed, ...own, ...(states < Infinity && { states }) };
}

/** A brief search may go deeper than the variant's counterexample, and an error at that depth must not hide it. */
function ignoreModelError(error: unknown): undefined {
  if (!(error instanceof ModelError)) throw error;
}

/** The limits of the searches of the original model. @param variant the result to match with a thorough search */
function controlLimits(original: Configuration, variant?: CheckReport): readonly SearchLimits[] {
  const isCheap = chooseSearch(original).name === 'states';
  const brief = { states: isCheap ? BRIEF_CONTROL.states : BRIEF_CONTROL.otherUnits };
  if (variant === undefined) return [brief];
  const { result } = variant;
  const { name, path, foundByHunt } = failureToShow(variant) ?? {};
  if (result.strategy !== 'bfs' || foundByHunt || isSymbolic(result))
    return [{ states: Math.max(DEEP_BUG_CONTROL_STATES, result.complete ? 2 * result.states : 0) }];
  if (path === undefined || path.loop !== undefined || !accepts(original, 'depth')) return [{}];
  // The path to an exception ends before the step that throws it.
  return [brief, { depth: path.steps.length + (name === NO_EXCEPTION ? 1 : 0) }];
}
