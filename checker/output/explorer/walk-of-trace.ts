import stringify from 'json-stable-stringify';
import type { Configuration } from '../../language/spec/configuration.ts';
import { selectionOf } from '../../language/spec/selection.ts';
import { transitionKey } from '../../search/semantics/transition-text.ts';
import { traceStep } from '../../search/trace/build-trace.ts';
import {
  followTransitions,
  initialExecutions,
  type ModelExecution,
  statesOf,
} from '../../search/trace/execution.ts';
import type { Trace, TraceStep } from '../../search/trace/trace.ts';
import type { Walk } from './walk.ts';

/**
 * Converts a saved trace to a walk, the list of transition indices by which the explorer opens it. Returns undefined if the model cannot
 * take its steps.
 */
export function walkOfTrace(configuration: Configuration, trace: Trace): Walk | undefined {
  const starts = initialExecutions(configuration);
  const start = starts.findIndex(({ system, start }) => isSame(system.form(start), trace.initial));
  if (starts[start] === undefined) return undefined;
  const effects = trace.steps.map(effectOf);
  const runs = followTransitions(
    configuration,
    [starts[start]],
    trace.steps.map(({ transition }) => transition),
    (run, index) => isSame(effectOf(traceStep(run, index, undefined)), effects[index]),
  );
  if ('obstacle' in runs || runs[0] === undefined) return undefined;
  return {
    ...selectionOf(configuration),
    start,
    choices: choicesOf(runs[0]),
    taken: trace.steps.length,
    shows: trace.property.name,
    loop: trace.loop,
  };
}

/** The parts of a step that are compared. Another version of Holds may have written the others differently. */
const effectOf = ({ changed, sent }: TraceStep) => ({ changed, sent });

/** The index of each step's transition among the enabled ones. */
function choicesOf(run: ModelExecution): readonly number[] {
  const { system, steps } = run;
  const states = statesOf(run);
  return steps.map(({ transition, target }, index) => {
    const [text, key] = [transitionKey(transition), system.key(target)];
    return system
      .successors(states[index]!)
      .findIndex((one) => transitionKey(one.transition) === text && system.key(one.target) === key);
  });
}

const isSame = (one: object | undefined, other: object | undefined): boolean =>
  stringify(one) === stringify(other);
