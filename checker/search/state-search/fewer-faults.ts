/**
 * Of equally short counterexamples, a breadth-first search returns any, so its faults may have nothing to do with the bug. Short searches
 * with lower budgets look for one with fewer faults.
 */

import { fromKeys } from '../../language/collections.ts';
import { ModelError } from '../../language/errors.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import {
  budgetsOf,
  FAULTS,
  type FaultBudget,
  type ProtocolFault,
} from '../../language/spec/faults.ts';
import { areEqualJson } from '../../language/values/canonical.ts';
import { confirmPath } from '../confirmation/confirm.ts';
import type { Engine } from '../engine/engine.ts';
import { skips } from '../engine/purposes.ts';
import type { EngineResult, PropertyResult, SearchOptions } from '../engine/result.ts';
import { isOutOfMemory } from '../engine/run-within.ts';
import { searchFor } from '../engine/search-for.ts';
import { Deadline } from '../limits/deadline.ts';
import { limitsAfter, startStopwatch } from '../limits/stopwatch.ts';
import { exactKindOf } from '../semantics/transition.ts';
import {
  followTransitions,
  initialExecutions,
  lastStateOf,
  type ModelExecution,
  searchPathOf,
} from '../trace/execution.ts';
import { allStepsOf, type SearchPath } from '../trace/trace.ts';

/** The state limit of each search, which then takes a fraction of a second. */
const MAX_STATES = 20_000;

/** The result of a breadth-first search, with as few faults in each counterexample as these searches find. */
export async function withFewerFaultsInAll(
  engine: Engine,
  configuration: Configuration,
  result: EngineResult,
  options: SearchOptions,
): Promise<EngineResult> {
  // The other strategies shorten their traces, which removes needless faults too.
  if (options.strategy !== 'bfs' || options.prefix || skips(options, 'shortening')) return result;
  const seconds = startStopwatch();
  const properties = [];
  for (const property of result.properties) {
    const remaining = { ...options, limits: limitsAfter(options.limits, seconds()) };
    properties.push(await withFewerFaults(engine, configuration, property, remaining));
  }
  return { ...result, properties };
}

/** The result of a property with a counterexample that has fewer faults and is no longer, if one is found, or else the result as it is. */
async function withFewerFaults(
  engine: Engine,
  configuration: Configuration,
  result: PropertyResult,
  options: SearchOptions,
): Promise<PropertyResult> {
  const seconds = startStopwatch();
  const remaining = () => ({ ...options, limits: limitsAfter(options.limits, seconds()) });
  const faults = faultsIn(result);
  const used = fromKeys(FAULTS, (fault) => faults.filter((one) => one === fault).length);
  for (const fault of new Set(faults)) {
    const budget = { ...used, [fault]: used[fault] - 1 };
    try {
      const found = await searchWithin(engine, configuration, result, budget, remaining());
      if (found === undefined) continue;
      const better = { ...found, ...(result.notes && { notes: result.notes }) };
      return await withFewerFaults(engine, configuration, better, remaining());
    } catch (error) {
      // Whatever goes wrong in another search, it must not cost the counterexample.
      if (!(error instanceof ModelError || isOutOfMemory(error))) throw error;
    }
  }
  return result;
}

/** The budgets that a confirmed counterexample uses, once for each use. */
export function faultsIn({ status, unconfirmed, path }: PropertyResult): readonly ProtocolFault[] {
  const steps = status === 'violated' && !unconfirmed ? (path?.steps ?? []) : [];
  return steps.flatMap(({ transition }) => budgetsOf(exactKindOf(transition)));
}

/** A violation of the same property within a lower budget and no more steps, confirmed with the original budget. */
async function searchWithin(
  engine: Engine,
  configuration: Configuration,
  { name, path }: PropertyResult,
  budget: FaultBudget,
  parent: SearchOptions,
): Promise<PropertyResult | undefined> {
  const property = configuration.properties.find((candidate) => candidate.name === name);
  if (property === undefined || path === undefined) return undefined;
  const deadline = new Deadline(parent.limits.seconds, parent.signal);
  const environment = { ...configuration.environment, budget };
  const { decisions } = await searchFor(
    'fewer faults',
    parent,
    { ...configuration, properties: [property], environment },
    {
      strategy: 'bfs',
      seed: 1,
      limits: { states: MAX_STATES, depth: allStepsOf(path).length + 1 },
    },
    engine.explore,
  );
  const [decision] = decisions;
  if (decision?.kind !== 'found' || decision.path.steps.length > allStepsOf(path).length)
    return undefined;
  // A capped path is short only because it leaves out a part of the evidence.
  if (decision.path.otherDraws?.length === 0 && path.otherDraws?.length !== 0) return undefined;
  return deadline.unlessCutOff(
    deadline.run(() => {
      const replayed = pathIn(configuration, decision.path);
      return replayed && confirmPath(configuration, property, replayed);
    }),
  );
}

/** The same steps with the original budgets, under which the states differ in the environment's bookkeeping. */
function pathIn(configuration: Configuration, path: SearchPath): SearchPath | undefined {
  const isAt = (execution: ModelExecution, expected: SearchPath['initial']) => {
    const state = execution.system.jsonOf(lastStateOf(execution));
    const names = configuration.model.processes.map(({ id }) => String(id));
    return [...names, 'history'].every((name) => areEqualJson(state[name], expected[name]));
  };
  const executions = followTransitions(
    configuration,
    initialExecutions(configuration).filter((start) => isAt(start, path.initial)),
    path.steps.map(({ transition }) => transition),
    (execution, index) => isAt(execution, path.steps[index]!.state),
    path.loop === undefined,
  );
  return 'obstacle' in executions ? undefined : { ...path, ...searchPathOf(executions[0]!) };
}
