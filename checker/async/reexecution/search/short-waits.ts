/**
 * Keeps the short waits of a network from causing false alarms. They are only a guess: a request may begin before a slow election has
 * ended, or `atEnd` may run too early. So most violations count only if an execution with full waits has them too.
 */

import { addCount } from '../../../language/collections.ts';
import type { Subject } from '../../../language/model/subject.ts';
import type { Property } from '../../../language/property/property.ts';
import { actorNameOf, keyWithDraw, type NamedStep, stepNamed } from '../enabled-step.ts';
import type { Execution } from '../execution.ts';
import type { Policy, StepDecision } from './policies.ts';
import type { PropertyVerdict } from './property-evaluator.ts';
import { type Choice, signatureOf } from './schedules.ts';

/** After this many false alarms, a property is left to the levels with full waits. */
const MAX_REPETITIONS = 16;

export class ShortWaits {
  readonly #invariants: readonly string[];
  /** How often each property has caused a repetition. */
  readonly #repetitions = new Map<string, number>();

  constructor(properties: readonly Property<Subject>[]) {
    this.#invariants = properties.flatMap(({ name, atEnd }) => (atEnd ? [] : name));
  }

  /**
   * A request may begin at any time during an outage, so an invariant that fails after a fault needs no repetition. The exception is one
   * that has raised a false alarm without any fault.
   * @param steps those that have led to the verdict
   */
  mayHaveCaused({ name, kind }: PropertyVerdict, steps: readonly NamedStep[]): boolean {
    if (kind === 'reachable') return false;
    const isTrusted = this.#invariants.includes(name) && !this.#repetitions.has(name);
    return !isTrusted || steps.every(({ budget }) => budget === undefined);
  }

  /** Counts a repetition for some violated properties, and returns whether it is worth its cost. */
  admitRepetition(properties: readonly string[]): boolean {
    const counts = properties.map((name) => addCount(this.#repetitions, name));
    return counts.some((count) => count <= MAX_REPETITIONS);
  }
}

/** Longer waits have more heartbeats, which may open more connections. So the number of a connection does not count. */
const shapeOf = (step: NamedStep): string =>
  `${actorNameOf(step)} ${step.tag?.replace(/-\d+$/, '')}`;

const withShapeOf = (model: NamedStep, steps: readonly NamedStep[]): readonly NamedStep[] =>
  steps.filter((step) => shapeOf(step) === shapeOf(model));

/** The step among `steps` that corresponds to a decision, if their point resembles its own. */
function counterpartOf(decision: StepDecision, steps: readonly NamedStep[]): NamedStep | undefined {
  const { taken } = decision;
  const [[usual], [usualNow]] = [decision.steps, steps];
  if (!usual || !usualNow || shapeOf(usual) !== shapeOf(usualNow)) return undefined;
  const index = withShapeOf(taken, decision.steps).findIndex(({ take }) => take === taken.take);
  const step = withShapeOf(taken, steps)[index];
  return step && taken.extreme ? stepNamed(steps, keyWithDraw(step.key, taken.extreme)) : step;
}

/** Takes the usual steps, and the faults and deviations of another execution where it can. Any such execution is within the bounds. */
export class FullWaitsPolicy implements Policy {
  last: Choice | undefined;
  /** The unusual decisions that remain, each with the number of similar points that must pass first. */
  readonly #plan: { readonly decision: StepDecision; skips: number }[] = [];

  constructor(decisions: readonly StepDecision[]) {
    let passed: StepDecision[] = [];
    for (const decision of decisions) {
      if (decision.taken === decision.steps[0]) passed.push(decision);
      else {
        const skips = passed.filter(({ steps }) => counterpartOf(decision, steps)).length;
        this.#plan.push({ decision, skips });
        passed = [];
      }
    }
  }

  isNew = (): boolean => true;

  choose(steps: readonly NamedStep[], execution: Execution): NamedStep | undefined {
    const step = this.#planned(steps) ?? steps.find(({ isDefault }) => isDefault) ?? steps[0];
    if (step === undefined) return undefined;
    const signature = signatureOf(execution, steps);
    this.last = { previous: this.last, key: step.key, signature, preemptions: 0, cost: 0 };
    return step;
  }

  #planned(steps: readonly NamedStep[]): NamedStep | undefined {
    const [next] = this.#plan;
    const step = next && counterpartOf(next.decision, steps);
    if (!next || !step || next.skips-- > 0) return undefined;
    this.#plan.shift();
    return step;
  }
}
