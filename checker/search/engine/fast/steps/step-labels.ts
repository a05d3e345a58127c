/**
 * The search identifies each kind of transition by an integer label. This table maps a label back to its description for traces, the action
 * under which it is counted, and the step properties that it violates or witnesses (decides).
 */

import { addCount } from '../../../../language/collections.ts';
import type { FunctionFailed } from '../../../../language/errors.ts';
import type { Transition } from '../../../semantics/transition.ts';
import type { TransitionSummary } from '../../coverage-items.ts';
import type { SearchStatistics } from '../../result.ts';
import type { CoverageItems } from './coverage-numbers.ts';

const NONE: readonly number[] = [];

/** The data that all transitions with one label share. */
interface LabelInfo {
  /** The numbers of the step properties that they decide. */
  readonly decides?: readonly number[];
  /** The id of the message that they concern, or -1. */
  readonly message?: number;
  /** The exception that a function of a protocol throws in them. */
  readonly failure?: FunctionFailed | undefined;
  /** The details of the transition that was taken, which only a search for coverage targets needs. */
  readonly taken?: Omit<TransitionSummary, 'name'> | undefined;
}

/** There is one label for each thing that can happen in a local state. */
export class StepLabels {
  readonly #transitions: (() => Transition)[] = [];
  readonly #actions: string[] = [];
  /** The undecided properties that each label decides. Labels that decide none have no entry. */
  readonly #undecided = new Map<number, readonly number[]>();
  /** Like `#undecided`, but includes the properties that are already decided. */
  readonly #allProperties = new Map<number, readonly number[]>();
  readonly #decided = new Set<number>();
  readonly #messages: number[] = [];
  readonly #failures = new Map<number, FunctionFailed>();
  readonly coverageItems: CoverageItems | undefined;

  constructor(targets?: CoverageItems) {
    this.coverageItems = targets;
  }

  /** Adds a label and returns its number. @param action the name under which it is counted */
  add(action: string, transition: () => Transition, info: LabelInfo = {}): number {
    const { decides: properties = NONE, message = -1, failure } = info;
    const label = this.#transitions.push(transition) - 1;
    this.#messages.push(message);
    this.#actions.push(action);
    if (failure) this.#failures.set(label, failure);
    const targets = this.coverageItems?.numbersOf({
      name: action,
      ...(info.taken ?? { sent: [] }),
    });
    const decides = targets ? [...properties, ...targets] : properties;
    if (decides.length > 0) {
      this.#allProperties.set(label, decides);
      this.#setUndecided(label, decides);
    }
    return label;
  }

  /** Whether any label decides a property that is still undecided. In most searches this soon becomes false. */
  get hasProperties(): boolean {
    return this.#undecided.size > 0;
  }

  /** Stops reporting a property once it is decided. */
  drop(property: number): void {
    this.#decided.add(property);
    for (const [label, decides] of this.#undecided) this.#setUndecided(label, decides);
  }

  #setUndecided(label: number, decides: readonly number[]): void {
    const undecided = decides.filter((property) => !this.#decided.has(property));
    if (undecided.length > 0) this.#undecided.set(label, undecided);
    else this.#undecided.delete(label);
  }

  /** The id of the message that the transitions with this label concern, if any. */
  messageOf(label: number): number | undefined {
    const message = this.#messages[label] ?? -1;
    return message < 0 ? undefined : message;
  }

  failureOf(label: number): FunctionFailed | undefined {
    return this.#failures.get(label);
  }

  transitionOf(label: number): Transition | undefined {
    return this.#transitions[label]?.();
  }

  propertiesOf(label: number): readonly number[] {
    return this.#undecided.get(label) ?? NONE;
  }

  /** Unlike `propertiesOf`, this also considers properties that are already decided. */
  decides(label: number, property: number): boolean {
    return this.#allProperties.get(label)?.includes(property) === true;
  }

  isTimer(label: number): boolean {
    return this.#actions[label]?.startsWith('timer ') === true;
  }

  /** How often each action was taken. The actions in `names` come first and in that order, even if they were never taken. */
  coverage(
    names: readonly string[],
    countOf: (label: number) => number,
  ): SearchStatistics['actions'] {
    const counts = new Map(names.map((name) => [name, 0]));
    for (const [label, name] of this.#actions.entries()) addCount(counts, name, countOf(label));
    return [...counts].map(([name, count]) => ({ name, taken: count }));
  }
}
