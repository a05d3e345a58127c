/**
 * Turns the executions that the search for `network: 'any'` finds into traces of the engine. Those executions treat every running timer as
 * due, so this file adds the ticks that their timers need.
 */

import { isDeepStrictEqual } from 'node:util';
import { type FunctionFailed, InternalError } from '../../language/errors.ts';
import type { CompiledModel } from '../fast-engine/compiled-model.ts';
import { endOf, type VectorTrace } from '../fast-engine/core/path.ts';
import { withoutChecks } from '../fast-engine/memo/call-context.ts';
import { LazyGraph } from '../fast-engine/shortening/lazy-graph.ts';
import type { VectorSuccessor } from '../fast-engine/steps/steps.ts';
import type { ConcreteExecution } from './execution.ts';
import { withTimersDue } from './timers.ts';

/** An execution after which a function throws. */
export interface FailingExecution {
  readonly error: FunctionFailed;
  readonly execution: ConcreteExecution;
  /** Whether a property throws on the last step. The trace then ends before that step. */
  readonly isInLastStep: boolean;
}

/** Builds traces, and remembers the first exception that it meets. */
export class TraceBuilder {
  failure: { readonly error: FunctionFailed; readonly trace: VectorTrace } | undefined;
  readonly #compiled: CompiledModel;
  readonly #graph: LazyGraph;

  constructor(compiled: CompiledModel) {
    this.#compiled = compiled;
    this.#graph = new LazyGraph(compiled);
  }

  /** Undefined if a function throws along the path, because no trace can pass such a state. */
  traceOf({ start, labels }: ConcreteExecution): VectorTrace | undefined {
    const trace = { start: this.#compiled.initial[start]!, steps: [] as VectorSuccessor[] };
    for (const label of labels) {
      const { steps, failure } = this.#expand(this.#onceDue(endOf(trace)));
      if (failure !== undefined) {
        this.#failAfter(trace, failure);
        return undefined;
      }
      const model = steps.find((step) => step.label === label)!;
      while (this.#stepLike(model, endOf(trace)) === undefined)
        trace.steps.push(this.#tickFrom(endOf(trace)));
      trace.steps.push(this.#stepLike(model, endOf(trace))!);
    }
    return trace;
  }

  /** Like `traceOf`, for a property. If a pruned step violates it, the trace continues until the timer of that step is due, if it has one. */
  traceTo(property: number, execution: ConcreteExecution): VectorTrace | undefined {
    const trace = this.traceOf(execution);
    if (trace === undefined || !execution.endsBeforePruned) return trace;
    const steps = [...trace.steps];
    for (let state = endOf(trace); ; state = steps.at(-1)!.state) {
      const { failure } = this.#expand(state);
      if (failure !== undefined) {
        this.#failAfter({ ...trace, steps }, failure);
        return undefined;
      }
      if (withoutChecks(() => this.#graph.prunedViolation(state, property)))
        return { ...trace, steps, endsBeforePruned: true };
      if (isDeepStrictEqual(state, this.#onceDue(state)))
        throw new InternalError('no pruned step ends a counterexample');
      steps.push(this.#tickFrom(state));
    }
  }

  /** Records that a function throws at the end of an execution. */
  addFailure({ execution, error, isInLastStep }: FailingExecution): void {
    const trace = this.traceOf(execution);
    if (trace === undefined) return;
    if (isInLastStep)
      this.failure ??= { error, trace: { ...trace, steps: trace.steps.slice(0, -1) } };
    else this.#failAfter(trace, error);
  }

  /** If it is the handler of a timer that throws, the trace continues until that timer is due. */
  #failAfter({ start, steps }: VectorTrace, error: FunctionFailed): void {
    const trace = { start, steps: [...steps] };
    const failureAtEnd = () => this.#expand(endOf(trace)).failure;
    if (this.#expand(this.#onceDue(endOf(trace))).failure !== undefined)
      while (failureAtEnd() === undefined) trace.steps.push(this.#tickFrom(endOf(trace)));
    this.failure ??= { error: failureAtEnd() ?? error, trace };
  }

  /** The step from a state that differs from `model` only in the remaining ticks. There is none if it fires a timer that is not yet due. */
  #stepLike(model: VectorSuccessor, state: Int32Array): VectorSuccessor | undefined {
    const { labels } = this.#compiled;
    const target = this.#onceDue(model.state);
    return this.#expand(state).steps.find(
      (step) =>
        isDeepStrictEqual(this.#onceDue(step.state), target) &&
        isDeepStrictEqual(labels.transitionOf(step.label), labels.transitionOf(model.label)),
    );
  }

  #tickFrom(state: Int32Array): VectorSuccessor {
    const { labels } = this.#compiled;
    const { steps } = this.#expand(state);
    return steps.findLast(({ label }) => labels.transitionOf(label)?.kind === 'tick')!;
  }

  /** A state after so many ticks that all running timers are due. */
  #onceDue(state: Int32Array): Int32Array {
    const { processStates, values } = this.#compiled.protocol!;
    return state.map((id, slot) => {
      const states = processStates[slot];
      return states?.idOf(withTimersDue(values, states.localOf(id)), states.inboxOf(id)) ?? id;
    });
  }

  #expand(state: Int32Array) {
    return withoutChecks(() => this.#graph.expand(state));
  }
}
