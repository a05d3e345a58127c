/** Reproduces an exception of the user's code, or a failed task, at the end of an execution, so that it can be reported as a violation. */

import { range } from '../../language/collections.ts';
import { callNamed, FunctionFailed, ignoringErrors, stackOf } from '../../language/errors.ts';
import type { StackFrame } from '../../language/findings/source-location.ts';
import type { TaskViolation } from '../../language/model/instance.ts';
import type { Subject } from '../../language/model/subject.ts';
import { type Predicate, type Property, predicatesOf } from '../../language/property/property.ts';
import type { Configuration } from '../../language/spec/configuration.ts';
import { exceededBound, isDeadlock } from '../semantics/configured-system.ts';
import {
  casesOf,
  isWitness,
  type PredicateInput,
  reasonOf,
} from '../semantics/evaluate-predicate.ts';
import { inputAt, lastStateOf, type ModelExecution } from './execution.ts';

/** Enough frames to reach the user's code from within Immutable.js. */
const STACK_DEPTH = 100;

/** An exception from a model function or a property. */
interface Exception {
  /** The function and the message. It has no line numbers, so it survives edits of the model. */
  readonly reason: string;
  readonly stack: readonly StackFrame[];
}

/** The exception that the model or a property throws in the last state of an execution or in a transition from it, if there is one. */
export function exceptionAt(
  configuration: Configuration,
  execution: ModelExecution,
): Exception | undefined {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = STACK_DEPTH;
  try {
    evaluateAll(configuration, execution);
    return undefined;
  } catch (error) {
    if (error instanceof FunctionFailed) return { reason: error.message, stack: stackOf(error) };
    throw error;
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}

function evaluateAll(configuration: Configuration, execution: ModelExecution): void {
  const { system } = execution;
  const last = lastStateOf(execution);
  const state = system.view(last);
  const successors = system.successors(last);
  const steps = successors.flatMap(({ target, step }): readonly PredicateInput[] => {
    const after = system.view(target);
    const isChecked =
      exceededBound(configuration, target, after) === undefined &&
      system.key(target) !== system.key(last);
    return isChecked ? [{ state: after, before: state, step }] : [];
  });
  // The search may have reached a witness elsewhere, so any other exception is the more likely one.
  const properties = configuration.properties
    .filter((property) => stepsToWitness(property, execution) === undefined)
    .sort((a, b) => Number(isWitness(a.kind)) - Number(isWitness(b.kind)));
  for (const property of properties) {
    if (property.kind === 'deadlock-free' && !isDeadlock(successors)) continue;
    const inputs = STATE_PREDICATES.includes(property.predicate.type) ? [] : steps;
    callNamed(
      () => `property "${property.name}"`,
      () => evaluateCases(property, [{ state, isStart: execution.steps.length === 0 }, ...inputs]),
    );
  }
}

/** The number of steps after which an execution reaches a witness, if it does so before the properties of its last state are evaluated. */
export function stepsToWitness(
  property: Property<Subject>,
  execution: ModelExecution,
): number | undefined {
  if (!isWitness(property.kind)) return undefined;
  const end = execution.steps.length + (property.kind === 'reachable-step' ? 1 : 0);
  return range(0, end).find(
    (length) => ignoringErrors(() => reasonOf(property, inputAt(execution, length))) !== undefined,
  );
}

const STATE_PREDICATES: readonly Predicate['type'][] = ['state', 'each', 'pair'];

/** Evaluates all cases of a property, ignoring the verdicts. */
function evaluateCases(property: Property<Subject>, inputs: readonly PredicateInput[]): void {
  for (const predicate of predicatesOf(property))
    for (const input of inputs) for (const _ of casesOf(predicate, input));
}

/** The built-in properties of async code that the last state of an execution violates. */
export function taskViolationsAt(
  configuration: Configuration,
  execution: ModelExecution,
): readonly TaskViolation[] {
  const { model } = configuration;
  if (model.kind !== 'system') return [];
  // The state and the configuration are those of this model.
  return model.taskViolationsIn?.(lastStateOf(execution) as never, configuration as never) ?? [];
}
