/**
 * Test generation for model-based testing: picks a few executions of a model that together reach all its witnesses and coverage
 * goals, such as each action, message and change of a field.
 */

import { ModelError } from '../../language/errors.ts';
import { type Configuration, configureScopes } from '../../language/spec/configuration.ts';
import { rejectLatency } from '../../language/spec/latency.ts';
import type { Spec } from '../../language/spec/spec.ts';
import type { SpecSettings } from '../../language/spec/variant.ts';
import { accepts, checkConfiguration, rejectUnsupported } from '../../search/check.ts';
import { isWitness } from '../../search/semantics/evaluate-predicate.ts';
import type { Successor } from '../../search/semantics/transition-system.ts';
import { replayPath, traceOfExecution } from '../../search/trace/build-trace.ts';
import { type ModelExecution, statesOf, withStep } from '../../search/trace/execution.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { type CoverProjections, Goals } from './goals.ts';
import {
  type CoverageScope,
  findPathsToPairs,
  type GoalPath,
  nextSteps,
  reachedGoals,
} from './reached-goals.ts';

/** Options that select the executions that cover a model. */
export interface CoverOptions {
  /** The only scope to use. Default: all but the deep ones; a later scope adds only the goals that earlier ones cannot reach. */
  readonly scope?: string | undefined;
  /** Values of parameters, bounds and faults that differ from the spec's: `{ crash: 0 }`. */
  readonly set?: SpecSettings | undefined;
  /**
   * For each role, a small projection of its local state whose changes should all be covered: `{ replica: ({ tags }) => tags.size }`.
   * Changes of string and boolean fields are always covered.
   */
  readonly cover?: CoverProjections | undefined;
  /** Whether to cover every pair of consecutive changes of a field. This finds more bugs, and takes longer. */
  readonly pairs?: boolean | undefined;
  /** The state limit for each scope. Default: 50,000. */
  readonly states?: number | undefined;
}

/** An execution of a model, and the goals that it covers beyond those of earlier executions. */
export interface TestCase extends CoverageScope {
  readonly execution: ModelExecution;
  /** The first goal is the one for which the execution was chosen. */
  readonly goalNames: readonly [string, ...string[]];
}

const DEFAULT_MAX_STATES = 50_000;

/**
 * Generates a few short executions that together reach every goal (see `Goals`) and every witness of a spec. The result is deterministic.
 */
export async function generateTestCases(
  spec: Spec,
  options: CoverOptions = {},
): Promise<readonly TestCase[]> {
  const covered = new Set<string>();
  const testCases: TestCase[] = [];
  const all = configureScopes(spec, options);
  rejectUnsupported(all, { coverage: 'generating tests' });
  for (const configuration of all.filter((scope) => accepts(scope, 'coverage'))) {
    const scope = toCoverageScope(configuration, options.cover);
    testCases.push(...(await coverScope(scope, options, covered)));
  }
  return testCases;
}

export function toCoverageScope(
  configuration: Configuration,
  cover: CoverProjections = {},
): CoverageScope {
  const { model: protocol, properties } = configuration;
  if (protocol.kind !== 'protocol')
    throw new ModelError(
      `${configuration.spec}: a state-machine model has no processes for an implementation to replace. Write the model with protocol, and model a component that receives no messages, such as a cache, as a role with only actions.`,
    );
  rejectLatency(configuration.spec, configuration.environment, 'model-based testing');
  const witnesses = properties.filter(({ kind }) => isWitness(kind));
  return {
    configuration: { ...configuration, properties: witnesses },
    protocol,
    goals: new Goals(protocol, cover),
  };
}

/**
 * Generates the executions of one scope.
 * @param covered the goals covered so far, which it extends
 */
async function coverScope(
  scope: CoverageScope,
  { pairs = false, states = DEFAULT_MAX_STATES }: CoverOptions,
  covered: Set<string>,
): Promise<readonly TestCase[]> {
  const testCases: TestCase[] = [];
  const paths = [
    ...(await findPathsToGoals(scope, states)),
    ...(pairs ? findPathsToPairs(scope) : []),
  ];
  const names = new Set(paths.map(({ goal }) => goal));
  // Longest first, because long paths pass most of the other goals.
  for (const { goal, buildExecution: build } of paths.reverse().sort((a, b) => b.steps - a.steps)) {
    if (covered.has(goal)) continue;
    const execution = quiesce(scope.configuration, build());
    const others = reachedGoals(scope, execution).filter(
      (name) => name !== goal && names.has(name) && !covered.has(name),
    );
    for (const name of [goal, ...others]) covered.add(name);
    testCases.push({ ...scope, execution, goalNames: [goal, ...others] });
  }
  return testCases;
}

/** Finds shortest paths to all single-step goals and to all witnesses. */
export async function findPathsToGoals(
  { configuration, goals }: CoverageScope,
  states: number,
): Promise<readonly GoalPath[]> {
  const { properties, coveragePaths: covered = new Map() } = await checkConfiguration(
    configuration,
    {
      purpose: 'paths',
      strategy: 'bfs',
      seed: 1,
      symmetry: true,
      limits: { states },
      coverageOf: goals.reachedBy,
    },
  );
  const found = [
    ...[...covered].filter(([goal]) => goals.isGoal(goal)),
    ...properties.flatMap(({ name, path }) => (path === undefined ? [] : [[name, path] as const])),
  ];
  return found.map(([goal, path]) => ({
    goal,
    steps: path.steps.length,
    buildExecution: () => replayPath(configuration, path)[0]!,
  }));
}

const MAX_ADDED_STEPS = 20;

/**
 * Extends an execution until no message is in flight and no timer is running, so that all consequences become visible. Messages arrive in
 * the order of sending, and time passes when there are none.
 */
function quiesce(configuration: Configuration, start: ModelExecution): ModelExecution {
  let execution = start;
  while (execution.steps.length < start.steps.length + MAX_ADDED_STEPS) {
    const states = statesOf(execution);
    const sentAt = ({ envelope: taken }: Successor) =>
      taken === undefined
        ? Infinity
        : states.findIndex((state) => execution.system.view(state).inFlight.includes(taken));
    const [next] = nextSteps(configuration, execution)
      .filter(({ transition: { kind } }) => ['timer', 'deliver', 'discard', 'tick'].includes(kind))
      .sort((a, b) => sentAt(a) - sentAt(b));
    if (next === undefined) return execution;
    execution = withStep(execution, next);
  }
  return execution;
}

/** The trace of a test case, or of its first steps. */
export const traceOfTestCase = (
  { configuration, execution, goalNames }: TestCase,
  steps = execution.steps.length,
): Trace =>
  traceOfExecution(
    configuration,
    { ...execution, steps: execution.steps.slice(0, steps) },
    { name: goalNames[0], kind: 'reachable', reason: goalNames.join('\n') },
  );
