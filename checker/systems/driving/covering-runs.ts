import { ModelError } from '../../language/errors.ts';
import { type Configuration, configureScopes } from '../../language/spec/configuration.ts';
import type { Spec } from '../../language/spec/spec.ts';
import type { SpecSettings } from '../../language/spec/variant.ts';
import { checkConfiguration } from '../../search/check.ts';
import { rejectOptionsForAnyNetwork } from '../../search/check-scopes.ts';
import { isWitness } from '../../search/semantics/evaluate-predicate.ts';
import type { Successor } from '../../search/semantics/transition-system.ts';
import { replayPath, traceOfExecution } from '../../search/trace/build-trace.ts';
import { type ModelExecution, statesOf, withStep } from '../../search/trace/execution.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { goalsIn, nextSteps, type Scope, type Way, waysToPairs } from './change-pairs.ts';
import { Goals, type Parts } from './goals.ts';

/** Which runs cover a model. */
export interface CoverOptions {
  /** The only scope. Default: all but `deep`; a later scope adds only what earlier ones cannot do. */
  readonly scope?: string | undefined;
  /** Values of parameters, bounds and faults that differ from the spec's: `{ crash: 0 }`. */
  readonly set?: SpecSettings | undefined;
  /**
   * A small part of the local state of a role, each of whose changes is to happen in a run: `{ replica: ({ tags }) => tags.size }`.
   * Changes of text and boolean fields always do.
   */
  readonly cover?: Parts | undefined;
  /** Whether each two changes of a field that can follow each other do so in a run. This finds more mistakes, and takes longer. */
  readonly pairs?: boolean | undefined;
  /** The most states to search in each scope. Default: 50,000. */
  readonly states?: number | undefined;
}

/** A run of a model, and the goals that it adds to the runs before it. */
export interface CoveringRun extends Scope {
  readonly run: ModelExecution;
  /** The first is the one that the run is for. */
  readonly covers: readonly [string, ...string[]];
}

const MOST_STATES = 50_000;

/**
 * A few short runs that together reach every goal (see `Goals`) and every witness of a spec. The same in every call.
 * A later scope adds only what earlier ones cannot do.
 */
export async function coveringRuns(
  spec: Spec,
  options: CoverOptions = {},
): Promise<readonly CoveringRun[]> {
  const covered = new Set<string>();
  const runs: CoveringRun[] = [];
  const all = configureScopes(spec, options);
  const ordinary = all.filter(({ environment }) => !environment.isAnyNetwork);
  rejectOptionsForAnyNetwork(all, { 'generating tests': true });
  for (const one of ordinary)
    runs.push(...(await runsIn(scopeOf(one, options.cover), options, covered)));
  return runs;
}

export function scopeOf(configuration: Configuration, cover: Parts = {}): Scope {
  const { model: protocol, properties } = configuration;
  if (protocol.kind !== 'protocol')
    throw new ModelError(
      `${configuration.spec}: a state-machine model has no processes for an implementation to replace. Write the model with protocol, and model a component that receives no messages, such as a cache, as a role with only actions.`,
    );
  const witnesses = properties.filter(({ kind }) => isWitness(kind));
  return {
    configuration: { ...configuration, properties: witnesses },
    protocol,
    goals: new Goals(protocol, cover),
  };
}

/** The runs of a scope. @param covered the goals so far, to which it adds its own */
async function runsIn(
  scope: Scope,
  { pairs = false, states = MOST_STATES }: CoverOptions,
  covered: Set<string>,
): Promise<readonly CoveringRun[]> {
  const runs: CoveringRun[] = [];
  const ways = [...(await waysToGoals(scope, states)), ...(pairs ? waysToPairs(scope) : [])];
  const names = new Set(ways.map(({ goal }) => goal));
  // The longest first: they reach most of the other goals on their way.
  for (const { goal, run: make } of ways.reverse().sort((one, other) => other.steps - one.steps)) {
    if (covered.has(goal)) continue;
    const run = toRest(scope.configuration, make());
    const others = goalsIn(scope, run).filter(
      (name) => name !== goal && names.has(name) && !covered.has(name),
    );
    for (const name of [goal, ...others]) covered.add(name);
    runs.push({ ...scope, run, covers: [goal, ...others] });
  }
  return runs;
}

/** The ways to all goals of single steps, and to all witnesses. */
export async function waysToGoals(
  { configuration, goals }: Scope,
  states: number,
): Promise<readonly Way[]> {
  const { properties, covered = new Map() } = await checkConfiguration(configuration, {
    strategy: 'bfs',
    seed: 1,
    symmetry: true,
    limits: { states },
    covers: goals.of,
  });
  const found = [
    ...[...covered].filter(([goal]) => goals.isGoal(goal)),
    ...properties.flatMap(({ name, path }) => (path === undefined ? [] : [[name, path] as const])),
  ];
  return found.map(([goal, path]) => ({
    goal,
    steps: path.steps.length,
    run: () => replayPath(configuration, path)[0]!,
  }));
}

/** The most steps that are added to a run. */
const MOST_ADDED = 20;

/**
 * Continues a run until no message is in flight and no timer is running, so that all consequences show. Messages arrive in the order of
 * sending, and time passes when there are none.
 */
export function toRest(configuration: Configuration, start: ModelExecution): ModelExecution {
  let run = start;
  while (run.steps.length < start.steps.length + MOST_ADDED) {
    const states = statesOf(run);
    const sentAt = ({ taken }: Successor) =>
      taken === undefined
        ? Infinity
        : states.findIndex((state) => run.system.view(state).inFlight.includes(taken));
    const [next] = nextSteps(configuration, run)
      .filter(({ transition: { kind } }) => ['timer', 'deliver', 'discard', 'tick'].includes(kind))
      .sort((one, other) => sentAt(one) - sentAt(other));
    if (next === undefined) return run;
    run = withStep(run, next);
  }
  return run;
}

/** The trace of a covering run, or of its first steps. */
export const traceOfCovering = (
  { configuration, run, covers }: CoveringRun,
  steps = run.steps.length,
): Trace =>
  traceOfExecution(
    configuration,
    { ...run, steps: run.steps.slice(0, steps) },
    { name: covers[0], kind: 'reachable', reason: covers.join('\n') },
  );
