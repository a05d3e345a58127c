import type { VectorTrace } from '../core/path.ts';
import { isReachedBy, type ShorteningGoal } from './goals.ts';
import type { LazyGraph } from './lazy-graph.ts';
import { type ReplayableStep, StepMatcher, withSource } from './step-matcher.ts';

/** The number of disabled steps that are tried again after each later step. */
const MAX_POSTPONED = 8;

/**
 * The shortest known trace to a goal, such as a violation, while a counterexample is being shortened. Each attempt replays an edited list
 * of steps, and replaces the trace if it still reaches the goal. The trace is valid at all times, so shortening can stop at any point.
 */
export class BestTrace implements VectorTrace {
  readonly graph: LazyGraph;
  readonly goal: ShorteningGoal;
  start: Int32Array;
  steps: readonly ReplayableStep[];
  readonly #matcher: StepMatcher;
  #maxWork = 0;

  constructor(graph: LazyGraph, goal: ShorteningGoal, { start, steps }: VectorTrace) {
    this.graph = graph;
    this.goal = goal;
    this.start = start;
    this.steps = steps.map((step, index) => withSource(steps[index - 1]?.state ?? start, step));
    this.#matcher = new StepMatcher(graph);
  }

  /** Sets the work, as `LazyGraph` counts it, that may be done from now on. */
  setBudget(work: number): void {
    this.#maxWork = this.graph.work + work;
  }

  get workLeft(): number {
    return Math.max(0, this.#maxWork - this.graph.work);
  }

  /**
   * Tries the trace without some consecutive steps, and without all steps that are no longer enabled then. Returns whether it succeeded.
   */
  tryWithout(first: number, count: number): boolean {
    return first < this.steps.length && this.trySuffix(first, this.steps.slice(first + count), 0);
  }

  /**
   * Keeps the first steps, and continues with those steps of a suffix that are enabled. The result replaces the trace if it reaches the
   * goal and is not longer. Returns whether it did.
   * @param maxPostponed the number of disabled steps that may still be taken later
   */
  trySuffix(
    prefixLength: number,
    suffix: readonly ReplayableStep[],
    maxPostponed = MAX_POSTPONED,
  ): boolean {
    const newSteps: ReplayableStep[] = [];
    for (const step of this.#replay(this.steps[prefixLength]!.before, suffix, maxPostponed)) {
      newSteps.push(step);
      if (isReachedBy(this.goal, step.before, step)) {
        this.steps = this.steps.slice(0, prefixLength).concat(newSteps);
        return true;
      }
      if (prefixLength + newSteps.length === this.steps.length) break;
    }
    return false;
  }

  *#replay(
    start: Int32Array,
    suffix: readonly ReplayableStep[],
    maxPostponed: number,
  ): Generator<ReplayableStep> {
    const queue: ReplayableStep[] = [];
    let state = start;
    let { steps } = this.graph.expand(state);
    for (const original of suffix) {
      this.graph.work++;
      queue.push(original);
      // The earlier steps are known to be disabled until a step has been taken.
      for (let index = queue.length - 1; index < queue.length; index++) {
        if (this.workLeft === 0) return;
        const step = this.#matcher.match(queue[index]!, state, steps);
        if (step === undefined) continue;
        yield withSource(state, step);
        state = step.state;
        steps = this.graph.expand(state).steps;
        queue.splice(index, 1);
        index = -1;
      }
      if (queue.length > maxPostponed) queue.shift();
    }
  }
}
