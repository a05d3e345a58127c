/** A loop that no draw can leave may have hundreds of steps. Reports show its first cycle, and only count the steps for the other draws. */

import type { Subject } from '../../language/model/subject.ts';
import type { Property } from '../../language/property/property.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import type { ModelExecution } from './execution.ts';
import { confirmLasso } from './lasso.ts';
import type { SearchPath } from './trace.ts';

/** Confirms that the first `length` steps of a lasso are a counterexample too, given enough bad luck. */
export function confirmCycle(
  configuration: Configuration,
  property: Property<Subject>,
  execution: ModelExecution,
  loop: number,
  length: number,
) {
  const shortened = { ...execution, steps: execution.steps.slice(0, length) };
  return confirmLasso(configuration, property, shortened, loop, { mustBeClosed: false });
}

/** Splits a confirmed path after its shortest cycle that violates the property. Returns undefined if the whole loop is that cycle. */
export function splitAfterShortestCycle(
  configuration: Configuration,
  property: Property<Subject>,
  execution: ModelExecution,
  path: SearchPath,
) {
  const { steps, loop = steps.length } = path;
  for (let length = loop + 1; length < steps.length; length++) {
    const cycle = confirmCycle(configuration, property, execution, loop, length);
    if (typeof cycle === 'string') continue;
    return {
      ...cycle,
      path: { ...path, steps: steps.slice(0, length), otherDraws: steps.slice(length) },
    };
  }
  return undefined;
}
