/**
 * `check --from` searches onward from the end of a saved trace, the prefix. This file joins the prefix and the engine's results for the
 * properties.
 */

import type { Subject } from '../../language/model/subject.ts';
import type { Property } from '../../language/property/property.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import {
  type Engine,
  type EngineDecision,
  type Exploration,
  emptyExploration,
} from '../engine/engine.ts';
import type { SearchOptions } from '../engine/result.ts';
import { stopConditionFor } from '../engine/stop-condition.ts';
import { Deadline } from '../limits/deadline.ts';
import { runInMacrotask } from '../limits/macrotask.ts';
import { limitsAfter, startStopwatch } from '../limits/stopwatch.ts';
import { replayPath } from '../trace/build-trace.ts';
import { statesOf } from '../trace/execution.ts';
import { confirmLasso } from '../trace/lasso.ts';
import type { SearchPath } from '../trace/trace.ts';
import { evaluatePrefix } from './evaluate-prefix.ts';
import { obligationAfter } from './open-obligations.ts';

/**
 * Wraps an engine so that it reports whole executions when the options have a prefix. The engine itself only starts at the end of the
 * prefix. Such a search is never complete, so no property is reported to hold or to be unreachable.
 */
export const withPrefixSupport = (engine: Engine): Engine => ({
  explore: (configuration, options) =>
    options.prefix === undefined
      ? engine.explore(configuration, options)
      : exploreAfter(options.prefix, engine, configuration, options),
});

async function exploreAfter(
  prefix: SearchPath,
  engine: Engine,
  configuration: Configuration,
  options: SearchOptions,
): Promise<Exploration> {
  const { limits, signal } = options;
  const elapsed = startStopwatch();
  const deadline = new Deadline(limits.seconds, signal);
  const attempt = await runInMacrotask(() =>
    deadline.attempt(() => analysePrefix(configuration, prefix)),
  );
  if (attempt.cutoff !== undefined) return emptyExploration(configuration, attempt.cutoff);
  const { paths, failure, obligations } = attempt.result;
  const prefixDecision = (position: number): EngineDecision | undefined => {
    const path = paths.get(position);
    return path && { kind: 'found', path: { ...path, prefix: path.steps.length } };
  };
  if (failure !== undefined || stopConditionFor(configuration, options)([...paths.keys()])) {
    const empty = emptyExploration(configuration, undefined);
    const decisions = empty.decisions.map(
      (undecided, position) => prefixDecision(position) ?? undecided,
    );
    return { ...empty, decisions, ...(failure && { failure }) };
  }
  const properties = searchedProperties(configuration, obligations);
  const found = await engine.explore(
    { ...configuration, properties: properties.map(({ property }) => property) },
    { ...options, limits: limitsAfter(limits, elapsed()) },
  );
  const joined = prependPrefix(prefix, found);
  const decisions = await runInMacrotask(() =>
    configuration.properties.map((property, position) => {
      const results = joined.decisions.filter((_, index) => properties[index]!.index === position);
      return prefixDecision(position) ?? combineDecisions(configuration, property, results);
    }),
  );
  return { ...joined, decisions };
}

function analysePrefix(configuration: Configuration, prefix: SearchPath) {
  const execution = replayPath(configuration, prefix)[0]!;
  const findings = evaluatePrefix(configuration, prefix, execution);
  const states = findings.failure
    ? []
    : statesOf(execution).map((state) => execution.system.view(state));
  const obligations = configuration.properties.map((property) => obligationAfter(property, states));
  return { ...findings, obligations };
}

/**
 * The properties for the engine, each with the index of the declared one that it stands for. An `eventually` is replaced by its obligation:
 * the goal that the prefix has not yet met.
 */
const searchedProperties = (
  { properties }: Configuration,
  obligations: readonly (Property<Subject> | undefined)[],
): readonly { readonly index: number; readonly property: Property<Subject> }[] =>
  properties.flatMap((declared, index) =>
    [obligations[index] ?? [], declared.kind === 'eventually' ? [] : declared]
      .flat()
      .map((property) => ({ index, property })),
  );

const FORMULA_UNDECIDED =
  'a formula is about whole executions, and this search saw only the states that follow the trace';

/** @param decisions the engine's decisions on the properties that stand for this one */
function combineDecisions(
  configuration: Configuration,
  property: Property<Subject>,
  decisions: readonly EngineDecision[],
): EngineDecision {
  const found = decisions.find((decision) => decision.kind === 'found');
  if (property.kind !== 'formula')
    return found ?? decisions.find(({ kind }) => kind === 'undecided') ?? { kind: 'undecided' };
  // The prefix may satisfy a formula that its continuation violates.
  const isViolation = (path: SearchPath) =>
    replayPath(configuration, path).some(
      (execution) =>
        typeof confirmLasso(configuration, property, execution, path.loop ?? 0) !== 'string',
    );
  return found && isViolation(found.path)
    ? found
    : { kind: 'undecided', reason: FORMULA_UNDECIDED };
}

/** The limit on the steps of the prefix in all samples together, since each sample is replayed. The first sample may exceed it. */
const MAX_SAMPLED_STEPS = 64;

/** Prepends the prefix to every path. Warnings that need a complete search, about message fields that are never sent, are dropped. */
function prependPrefix(prefix: SearchPath, exploration: Exploration): Exploration {
  const { complete, stopped, decisions, samples = [], unsentFields, ...rest } = exploration;
  const { failure } = exploration;
  const { length } = prefix.steps;
  const prepend = ({ steps, loop, ...rest }: SearchPath): SearchPath => ({
    ...rest,
    initial: prefix.initial,
    initialIndex: prefix.initialIndex,
    steps: [...prefix.steps, ...steps],
    prefix: length,
    ...(loop !== undefined && { loop: length + loop }),
  });
  return {
    ...rest,
    complete: false,
    stopped: stopped ?? (complete ? 'continuations exhausted' : undefined),
    decisions: decisions.map((decision) =>
      decision.kind === 'found' ? { ...decision, path: prepend(decision.path) } : decision,
    ),
    samples: samples.filter((_, position) => position * length < MAX_SAMPLED_STEPS).map(prepend),
    ...(failure && { failure: { ...failure, path: prepend(failure.path) } }),
  };
}
