import type { VectorTrace } from '../search/path.ts';
import { isReachedBy, type ShorteningGoal } from './goals.ts';
import type { LazyGraph } from './lazy-graph.ts';
import { MoveMatcher, moveOf, type ReplayableStep } from './moves.ts';

/** A move is a step to be replayed in another state. This is the number of disabled moves that are tried again after each later step. */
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
  readonly #matcher: MoveMatcher;
  #maxEffort = 0;

  constructor(graph: LazyGraph, goal: ShorteningGoal, { start, steps }: VectorTrace) {
    this.graph = graph;
    this.goal = goal;
    this.start = start;
    this.steps = steps.map((step, index) => moveOf(steps[index - 1]?.state ?? start, step));
    this.#matcher = new MoveMatcher(graph);
  }

  /** Sets the effort (a deterministic count of work) that may be spent from now on. */
  setBudget(effort: number): void {
    this.#maxEffort = this.graph.effort + effort;
  }

  get effortLeft(): number {
    return Math.max(0, this.#maxEffort - this.graph.effort);
  }

  /**
   * Tries the trace without some consecutive steps, and without all steps that are no longer enabled then. Returns whether it succeeded.
   */
  tryWithout(first: number, count: number): boolean {
    return first < this.steps.length && this.tryPlan(first, this.steps.slice(first + count), 0);
  }

  /**
   * Keeps the first steps, and continues with those moves of a plan that are enabled. The result replaces the trace if it reaches the goal
   * and is not longer. Returns whether it did.
   * @param maxPostponed the number of disabled moves that may still be taken later
   */
  tryPlan(
    prefixLength: number,
    plan: readonly ReplayableStep[],
    maxPostponed = MAX_POSTPONED,
  ): boolean {
    const newSteps: ReplayableStep[] = [];
    for (const move of this.#replay(this.steps[prefixLength]!.before, plan, maxPostponed)) {
      newSteps.push(move);
      if (isReachedBy(this.goal, move.before, move)) {
        this.steps = this.steps.slice(0, prefixLength).concat(newSteps);
        return true;
      }
      if (prefixLength + newSteps.length === this.steps.length) break;
    }
    return false;
  }

  *#replay(
    start: Int32Array,
    plan: readonly ReplayableStep[],
    maxPostponed: number,
  ): Generator<ReplayableStep> {
    const queue: ReplayableStep[] = [];
    let state = start;
    let { steps } = this.graph.expand(state);
    for (const move of plan) {
      this.graph.effort++;
      queue.push(move);
      // The earlier moves are known to be disabled until a step has been taken.
      for (let index = queue.length - 1; index < queue.length; index++) {
        if (this.effortLeft === 0) return;
        const step = this.#matcher.match(queue[index]!, state, steps);
        if (step === undefined) continue;
        yield moveOf(state, step);
        state = step.state;
        steps = this.graph.expand(state).steps;
        queue.splice(index, 1);
        index = -1;
      }
      if (queue.length > maxPostponed) queue.shift();
    }
  }
}
