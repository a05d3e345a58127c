/** Counts how often each kind of step in a log matches the model, and groups the lines that do not. */

import { getOrCreate } from '../../language/collections.ts';
import { findClosestMatch } from './closest-match.ts';
import type { MismatchKind } from './line-matcher.ts';
import type { MismatchValues } from './process-tracker.ts';

/** How many steps of one kind the log has, and how many of them match the model completely. */
export interface StepCounts {
  /** An action, or `receive vote`. */
  readonly name: string;
  readonly steps: number;
  readonly matched: number;
}

/** The mismatches of one kind of step in the same fields. */
export interface MismatchGroup<Example> {
  readonly name: string;
  readonly count: number;
  readonly first: Example;
}

/** A step of the log whose lines are being compared. */
interface CurrentStep {
  readonly counts: { name: string; steps: number; matched: number };
  /** Whether it received a message that the model sends differently, so that a mismatch may only be a consequence of that. */
  readonly mayBeConsequence: boolean;
  isMatched: boolean;
}

export class MatchStatistics<Example> {
  readonly #counts = new Map<string, CurrentStep['counts']>();
  readonly #groups = new Map<string, { name: string; count: number; first: Example }>();
  /** By process index. */
  readonly #current: CurrentStep[] = [];

  /** Counts a step that a line begins. */
  begin(processIndex: number, name: string, mayBeConsequence = false): void {
    const counts = getOrCreate(this.#counts, name, () => ({ name, steps: 0, matched: 0 }));
    counts.steps++;
    counts.matched++;
    this.#current[processIndex] = { counts: counts, mayBeConsequence, isMatched: true };
  }

  /**
   * Counts a mismatch in the current step of a process.
   * @param example builds the details that a report shows for the first mismatch of a group
   */
  recordMismatch(
    processIndex: number,
    kind: MismatchKind,
    values: MismatchValues,
    example: () => Example,
  ): void {
    const current = this.#current[processIndex];
    if (current?.isMatched) {
      current.isMatched = false;
      current.counts.matched--;
      if (current.mayBeConsequence) current.counts.steps--;
    }
    if (current?.mayBeConsequence) return;
    const name = current?.counts.name ?? 'start';
    const fields = findClosestMatch(values, kind).fields?.map(({ path }) =>
      path.replace(/\d+/g, ''),
    );
    const key = [name, kind, ...new Set(fields)].join('\n');
    getOrCreate(this.#groups, key, () => ({ name, count: 0, first: example() })).count++;
  }

  /** The kinds of steps with the lowest share of matches come first. */
  get stepCounts(): readonly StepCounts[] {
    const share = ({ steps, matched }: StepCounts) => matched / steps;
    return [...this.#counts.values()]
      .filter(({ steps }) => steps > 0)
      .sort((a, b) => share(a) - share(b) || b.steps - a.steps);
  }

  /** The most frequent first. */
  get mismatchGroups(): readonly MismatchGroup<Example>[] {
    return [...this.#groups.values()].sort((a, b) => b.count - a.count);
  }
}
