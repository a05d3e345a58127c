/**
 * Makes an unhandled failure of an async task a violation, unless a property of the spec expects it. The model's run-time monitor supplies
 * predicates that detect such failures, and this file checks them along with the properties.
 */

import { type Finding, findingKey } from '../language/findings/finding.ts';
import type { SystemAction } from '../language/model/instance.ts';
import { type Monitor, NO_TASK_FAILURE, type PropertyTest } from '../language/model/monitor.ts';
import type { Subject } from '../language/model/subject.ts';
import { isLiveness, type Property, predicatesOf } from '../language/property/property.ts';
import type { Configuration } from '../language/spec/configuration.ts';
import type { Engine, Exploration } from './engine/engine.ts';
import { runInMacrotask } from './engine/limits/macrotask.ts';
import { startStopwatch } from './engine/limits/stopwatch.ts';
import type { PropertyResult, SearchOptions } from './engine/result.ts';
import { isWitness } from './semantics/evaluate-predicate.ts';
import { replayPath } from './trace/build-trace.ts';
import { lastStateOf } from './trace/execution.ts';

/** The monitor's contribution to the result of a search. */
export interface MonitorResult {
  /** At most one result. */
  readonly violations: readonly PropertyResult[];
  readonly findings: readonly Finding[];
  /** The keys of the findings of other searches that this one disproves. */
  readonly refuted?: readonly string[];
  /** Whether the search has reached a state in which a task has failed. */
  readonly hasFailure: boolean;
  /** For the audit: a witness for each predicate of the monitor that was never true. */
  readonly unreached?: readonly Property<Subject>[];
}

type MonitoredExploration = readonly [Exploration, MonitorResult];

/** How many more states are searched for a property that expects a failure, before the failure counts as a violation. */
const LOOKAHEAD = 10_000;

/**
 * Explores a model together with its monitor, if it has one. The first failure of a task stops the search. If the spec has
 * properties, a later state may show that one of them expects the failure, so the search is then repeated with a lookahead.
 * @param declared the properties of the spec, which come first in the configuration
 */
export async function exploreMonitored(
  engine: Engine,
  configuration: Configuration,
  declared: readonly Property<Subject>[],
  options: SearchOptions,
): Promise<MonitoredExploration> {
  const explore = (stopsSearch: boolean, limits = options.limits) =>
    exploreOnce(engine, configuration, declared, { ...options, limits }, stopsSearch);
  if (declared.length === 0) return explore(true);
  // A folder on disk belongs to one search.
  if (options.disk !== undefined || options.keepGoing) return explore(false);
  const elapsed = startStopwatch();
  const first = await explore(true);
  if (!first[1].hasFailure) return first;
  const { states = Infinity, seconds } = options.limits;
  const remainingLimits = () => ({
    ...options.limits,
    ...(seconds !== undefined && { seconds: Math.max(0, seconds - elapsed()) }),
  });
  const lookaheadLimit = first[0].states + LOOKAHEAD;
  const [exploration, result] = await explore(false, {
    ...remainingLimits(),
    states: Math.min(states, lookaheadLimit),
  });
  if (exploration.stopped === undefined) return [exploration, result];
  const isLookahead = exploration.stopped === 'states' && lookaheadLimit < states;
  if (isLookahead && result.violations.length > 0)
    return [{ ...exploration, stopped: undefined }, result];
  if (isLookahead) return explore(false, remainingLimits());
  // A limit of the user may have ended the repetition before it came back to the failure.
  return result.hasFailure || first[1].violations.length === 0 ? [exploration, result] : first;
}

/** @param stopsSearch whether the failure of a task stops the search */
async function exploreOnce(
  engine: Engine,
  configuration: Configuration,
  declared: readonly Property<Subject>[],
  options: SearchOptions,
  stopsSearch: boolean,
): Promise<MonitoredExploration> {
  const { model, properties } = configuration;
  const monitor = model.kind === 'system' && model.monitor?.(declared.flatMap(testsOf));
  if (!monitor)
    return [
      await engine.explore(configuration, options),
      { violations: [], findings: [], hasFailure: false },
    ];
  const instrumented = {
    ...configuration,
    model: { ...model, actions: model.actions.map((action) => withObserver(action, monitor)) },
    properties: [
      ...properties,
      ...monitor.probes.map((hasFailed) => toProperty(hasFailed, stopsSearch)),
    ],
  };
  const { decisions, ...statistics } = await engine.explore(instrumented, options);
  const { complete, restored, failure } = statistics;
  const found = declared.map(({ kind }, index) => ({
    kind,
    isFound: decisions[index]?.kind === 'found',
  }));
  const isViolated =
    failure !== undefined || found.some(({ kind, isFound }) => isFound && !isWitness(kind));
  const paths = decisions
    .slice(properties.length)
    .flatMap((decision) => (decision.kind === 'found' ? decision.path : []))
    .toSorted((left, right) => left.steps.length - right.steps.length);
  const result = await runInMacrotask((): MonitorResult => {
    const violations = (isViolated && !complete ? [] : paths).flatMap((path): PropertyResult[] => {
      // The state is one of the monitor's own model.
      const reason = monitor.violationIn(lastStateOf(replayPath(configuration, path)[0]!) as never);
      if (reason === undefined) return [];
      return [{ name: NO_TASK_FAILURE, kind: 'invariant', status: 'violated', path, reason }];
    });
    const findings = monitor.findings({
      // A resumed search has not repeated the earlier calls.
      isComplete: complete && restored === undefined,
      isViolated: isViolated || violations.length > 0,
      witnesses: found.flatMap(({ kind, isFound }) => (isWitness(kind) ? isFound : [])),
    });
    const refuted = monitor.refuted.map(findingKey);
    const unreached = monitor.probes
      .filter((_, index) => decisions[properties.length + index]?.kind === 'nothing')
      .map((hasFailed) => toProperty(hasFailed, false));
    const hasFailure = paths.length > 0;
    return { violations: violations.slice(0, 1), findings, refuted, hasFailure, unreached };
  });
  return [{ ...statistics, decisions: decisions.slice(0, properties.length) }, result];
}

/** The monitor observes from within the actions, because a property that read every task would have to be evaluated in every state. */
function withObserver(action: SystemAction, monitor: Monitor): SystemAction {
  const thenObserve =
    <Result>(run: (state: never) => Result) =>
    (state: never) => {
      const result = run(state);
      monitor.observe(action, state);
      return result;
    };
  const { act, choices } = action;
  return { ...action, act: thenObserve(act), ...(choices && { choices: thenObserve(choices) }) };
}

/** A predicate of the monitor is checked as an invariant if it should stop the search, and otherwise as a witness. */
const toProperty = (
  hasFailed: (state: never) => boolean,
  stopsSearch: boolean,
): Property<Subject> => ({
  kind: stopsSearch ? 'invariant' : 'reachable',
  name: NO_TASK_FAILURE,
  // The engine passes states of the monitor's own model.
  predicate: {
    type: 'state',
    holds: (state) => hasFailed(state as never) !== stopsSearch,
    isBuiltIn: true,
  },
});

function testsOf(property: Property<Subject>): readonly PropertyTest[] {
  const kind = kindOf(property);
  return predicatesOf(property).flatMap((predicate): readonly PropertyTest[] => {
    if (predicate.type === 'state')
      return [{ kind, holds: (state) => predicate.holds(state, undefined) === true }];
    if (predicate.type !== 'transition') return [];
    const holds = (state: object, before: object) =>
      predicate.holds(before, state, undefined, undefined) === true;
    return [{ kind, holds }];
  });
}

function kindOf({ kind }: Property<Subject>): PropertyTest['kind'] {
  if (kind === 'deadlock-free') return 'deadlock';
  if (isLiveness(kind)) return 'liveness';
  return isWitness(kind) ? 'witness' : 'safety';
}
