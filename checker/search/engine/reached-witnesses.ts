/**
 * A witness is no longer evaluated once it is reached. But an engine can pass one without seeing it: a walk skips some states, a covering
 * state has no order, and a prefix is not searched. An exception from such a witness must not count.
 */

import type { Subject } from '../../language/model/subject.ts';
import type { Property } from '../../language/property/property.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { Deadline } from '../limits/deadline.ts';
import { limitsAfter, startStopwatch } from '../limits/stopwatch.ts';
import { replayPath } from '../trace/build-trace.ts';
import { exceptionAt, stepsToWitness } from '../trace/failure.ts';
import type { SearchPath } from '../trace/trace.ts';
import type { Engine } from './engine.ts';

/** Makes an engine search again, without the witnesses on the path to an exception, if only those throw. */
export const skippingReachedWitnesses = (engine: Engine): Engine => ({
  async explore(configuration, options) {
    const seconds = startStopwatch();
    const exploration = await engine.explore(configuration, options);
    const { failure } = exploration;
    if (failure === undefined) return exploration;
    const limits = limitsAfter(options.limits, seconds());
    const deadline = new Deadline(limits.seconds, options.signal);
    const paths = await deadline.unlessCutOff(
      deadline.run(() => pathsToWitnesses(configuration, failure.path)),
    );
    if (!paths?.some((path) => path !== undefined)) return exploration;
    const properties = configuration.properties.map((property, index) =>
      paths[index] ? withoutPredicate(property) : property,
    );
    const second = await skippingReachedWitnesses(engine).explore(
      { ...configuration, properties },
      { ...options, limits },
    );
    const decisions = second.decisions.map((decision, index) =>
      paths[index] ? ({ kind: 'found', path: paths[index] } as const) : decision,
    );
    return { ...second, decisions };
  },
});

/** For each property, the part of a path that reaches it as a witness. There are none if the exception at the end of the path counts. */
function pathsToWitnesses(
  configuration: Configuration,
  path: SearchPath,
): readonly (SearchPath | undefined)[] {
  const executions = replayPath(configuration, path);
  if (executions.some((execution) => exceptionAt(configuration, execution))) return [];
  return configuration.properties.map((property) => {
    const length = stepsToWitness(property, executions[0]!);
    return length === undefined ? undefined : { ...path, steps: path.steps.slice(0, length) };
  });
}

const withoutPredicate = (property: Property<Subject>): Property<Subject> => ({
  ...property,
  kind: 'reachable',
  predicate: { type: 'state', holds: () => false },
});
