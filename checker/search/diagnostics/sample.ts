import { isImmutable } from 'immutable';
import { lazy } from '../../language/lazy.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { isObject } from '../../language/validators.ts';
import { isPlain } from '../../language/values/canonical-key.ts';
import type { Exploration } from '../engine/engine.ts';
import { transitionSystemOf } from '../semantics/configured-system.ts';
import { isWitness } from '../semantics/evaluate-predicate.ts';
import type { ModelState } from '../semantics/transition-system.ts';
import { replayPath, startsOfPaths } from '../trace/build-trace.ts';
import { lastStateOf, type ModelExecution, statesOf } from '../trace/execution.ts';
import type { SearchPath } from '../trace/trace.ts';

/** Some states of a search, in which detectors call the model again. */
export interface SearchSample {
  /** The executions that lead to the states that the engine has sampled. */
  readonly executions: readonly ModelExecution[];
  /** The violating states and those of the executions, starting with the ones that are far apart. */
  readonly states: readonly ModelState[];
  /** All objects in these states. */
  objects(): ReadonlySet<object>;
}

const MAX_STATES = 96;

/** @throws ModelError if a path cannot be replayed */
export function replaySample(configuration: Configuration, search: Exploration): SearchSample {
  const { decisions, samples = [] } = search;
  const violations = decisions.flatMap((one, index) =>
    one.kind === 'found' && !isWitness(configuration.properties[index]!.kind) ? one.path : [],
  );
  const starts = startsOfPaths(configuration, [...violations, ...samples]);
  const replay = (path: SearchPath) => replayPath(configuration, path, starts)[0]!;
  const executions = samples.map(replay);
  // Functions read the most in states that are far apart.
  const ends = [...violations.map(replay), ...executions].map(lastStateOf);
  const states = [...ends, ...executions.flatMap(statesOf)].slice(0, MAX_STATES);
  const objects = lazy(() => {
    const system = transitionSystemOf(configuration);
    return objectsInValue(states.map((state) => system.view(state).view));
  });
  return { executions, states, objects };
}

/** The plain objects, arrays, Records and collections in a value. */
function objectsInValue(value: unknown, found = new Set<object>()): ReadonlySet<object> {
  if (!isObject(value) || found.has(value)) return found;
  if (!isImmutable(value) && !isPlain(value) && !Array.isArray(value)) return found;
  found.add(value);
  for (const child of isImmutable(value) ? value.toSeq() : Object.values(value))
    objectsInValue(child, found);
  return found;
}
