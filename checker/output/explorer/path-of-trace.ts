import stringify from 'json-stable-stringify';
import type { Configuration } from '../../language/spec/configuration.ts';
import { selectionOf } from '../../language/spec/selection.ts';
import { comparable } from '../../language/values/secrets.ts';
import { allowingFolds } from '../../search/semantics/foldable.ts';
import { transitionKey } from '../../search/semantics/transition-text.ts';
import { traceStep } from '../../search/trace/build-trace.ts';
import {
  followTransitions,
  initialExecutions,
  type ModelExecution,
  statesOf,
} from '../../search/trace/execution.ts';
import { mayEndBeyond } from '../../search/trace/replay.ts';
import {
  allStepsOf,
  countOtherDraws,
  type Trace,
  type TraceStep,
} from '../../search/trace/trace.ts';
import type { ExplorerPath } from './path.ts';

/** Converts a saved trace to the transition indices by which the explorer opens it; undefined if the model cannot take its steps. */
export function pathOfTrace(configuration: Configuration, trace: Trace): ExplorerPath | undefined {
  const initials = initialExecutions(configuration);
  const start = initials.findIndex(({ system, start }) =>
    isSame(system.jsonOf(start), trace.initial),
  );
  if (initials[start] === undefined) return undefined;
  const steps = allStepsOf(trace);
  const effects = steps.map(effectOf);
  const executions = followTransitions(
    allowingFolds(configuration),
    [initials[start]],
    steps.map(({ transition }) => transition),
    (execution, index) => isSame(effectOf(traceStep(execution, index, undefined)), effects[index]),
    mayEndBeyond(trace),
  );
  if ('obstacle' in executions || executions[0] === undefined) return undefined;
  const [choices, { length }] = [choicesOf(executions[0]), trace.steps];
  // A trace that ends at a bound, or that the explorer has saved, may decide no property.
  const { name, shows } = trace.property;
  return {
    ...selectionOf(configuration),
    start,
    choices: choices.slice(0, length),
    taken: length,
    shows: shows === 'pruned' || name === '' ? undefined : name,
    loop: trace.loop,
    otherDraws: countOtherDraws(trace) === undefined ? undefined : choices.slice(length),
  };
}

/** The fields of a step that are compared. Another version of Holds may have written the others differently. */
const effectOf = ({ changed, sent }: TraceStep) => ({ changed, sent });

/** The index of each step's transition among the enabled ones. */
function choicesOf(execution: ModelExecution): readonly number[] {
  const { system, steps } = execution;
  const states = statesOf(execution);
  return steps.map(({ transition, target }, index) => {
    const [label, key] = [transitionKey(transition), system.key(target)];
    return system
      .successors(states[index]!)
      .findIndex(
        (successor) =>
          transitionKey(successor.transition) === label && system.key(successor.target) === key,
      );
  });
}

const isSame = (a: object | undefined, b: object | undefined): boolean =>
  stringify(comparable(a)) === stringify(comparable(b));
