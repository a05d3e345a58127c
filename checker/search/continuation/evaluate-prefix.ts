/**
 * `check --from` starts the engine at the end of a saved trace, the prefix. This file finds the violations and witnesses within the prefix
 * itself.
 */

import { callNamed, FunctionFailed } from '../../language/errors.ts';
import type { Subject } from '../../language/model/subject.ts';
import { isLiveness, type Property } from '../../language/property/property.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import type { Exploration } from '../engine/engine.ts';
import { checkDeadline } from '../limits/deadline.ts';
import { isDeadlock } from '../semantics/configured-system.ts';
import { reasonOf } from '../semantics/evaluate-predicate.ts';
import { inputAt, type ModelExecution, statesOf } from '../trace/execution.ts';
import { confirmLasso } from '../trace/lasso.ts';
import type { SearchPath } from '../trace/trace.ts';

/** The properties that a prefix decides by itself. */
interface PrefixFindings {
  /** The part of the prefix that violates or witnesses a property, by the index of the property. */
  readonly paths: ReadonlyMap<number, SearchPath>;
  readonly failure?: Exploration['failure'];
}

/**
 * Evaluates the properties along a prefix, whose earlier states the engine never sees.
 * @param execution the replayed prefix
 */
export function evaluatePrefix(
  configuration: Configuration,
  prefix: SearchPath,
  execution: ModelExecution,
): PrefixFindings {
  const { spec, properties } = configuration;
  const paths = new Map<number, SearchPath>();
  for (const [length, state] of statesOf(execution).entries()) {
    checkDeadline();
    const path = () => ({ initial: prefix.initial, steps: prefix.steps.slice(0, length) });
    const input = inputAt(execution, length);
    const decides = (property: Property<Subject>) =>
      (property.kind !== 'deadlock-free' || isDeadlock(execution.system.successors(state))) &&
      callNamed(
        () => `${spec}: property "${property.name}"`,
        () => reasonOf(property, input) !== undefined,
      );
    try {
      for (const [index, property] of properties.entries())
        if (!paths.has(index) && !isLiveness(property.kind) && decides(property))
          paths.set(index, path());
    } catch (error) {
      if (!(error instanceof FunctionFailed)) throw error;
      return { paths, failure: { path: path(), error } };
    }
  }
  return { paths: new Map([...paths, ...violatedByLasso(configuration, prefix, execution)]) };
}

/** The liveness properties that a prefix with a loop violates. */
function violatedByLasso(
  configuration: Configuration,
  prefix: SearchPath,
  execution: ModelExecution,
): readonly (readonly [number, SearchPath])[] {
  const { loop } = prefix;
  if (loop === undefined) return [];
  const isViolated = (property: Property<Subject>) =>
    isLiveness(property.kind) &&
    typeof confirmLasso(configuration, property, execution, loop) !== 'string';
  return configuration.properties.flatMap((property, index) =>
    isViolated(property) ? [[index, prefix]] : [],
  );
}
