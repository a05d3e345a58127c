/** Collects the results and failures of tasks over a whole search, to warn about tasks that throw or always return the same value. */

import type { Finding } from '../../language/findings/finding.ts';
import {
  abbreviate,
  constantResult,
  type Diagnosis,
  type FailureKind,
  isViolation,
  taskThrows,
} from './failures.ts';
import { type Reaction, stronger } from './property-reactions.ts';
import { formatValue } from './values/format-value.ts';

/** A kind of failure of one task, and the strongest reaction of the properties to it so far. */
interface FailureRecord {
  readonly diagnosis: Diagnosis;
  readonly kind: FailureKind;
  readonly reaction: Reaction;
}

/** Records how tasks end during one search, with snapshots or re-execution. */
export class TaskOutcomes {
  /** The first two distinct results of each task that has succeeded. */
  readonly #results = new Map<string, Set<string>>();
  readonly #failures = new Map<string, FailureRecord>();

  noteResult(task: string, result: unknown): void {
    const results = this.#results.get(task) ?? new Set();
    if (results.size < 2) this.#results.set(task, results.add(formatValue(result)));
  }

  /** @param describe is called only for the first such failure */
  noteFailure(
    task: string,
    kind: FailureKind,
    reaction: Reaction,
    describe: () => Diagnosis,
  ): void {
    const previous = this.#failures.get(`${kind} ${task}`);
    const strongest = stronger(reaction, previous?.reaction ?? 'ignores');
    const diagnosis = previous?.diagnosis ?? describe();
    this.#failures.set(`${kind} ${task}`, { diagnosis, kind, reaction: strongest });
  }

  /** Whether a failure violates the spec, because no property has reacted to it. */
  violates(task: string, kind: FailureKind): boolean {
    const { reaction = 'ignores' } = this.#failures.get(`${kind} ${task}`) ?? {};
    return isViolation(kind) && reaction === 'ignores';
  }

  get failures(): readonly FailureRecord[] {
    return [...this.#failures.values()];
  }

  /** Whether a task has succeeded, or has failed as a property expects. */
  get hasTested(): boolean {
    const isExpected = ({ kind, reaction }: FailureRecord) =>
      kind !== 'fault' && reaction === 'expects';
    return this.#results.size > 0 || this.failures.some(isExpected);
  }

  errorFindings(): readonly Finding[] {
    return this.failures.flatMap(({ diagnosis, kind, reaction }) => {
      // A server that dies has no result of its own, but its requests may have.
      const neverSucceeds = ![...this.#results.keys()].some((task) =>
        `${task}.`.startsWith(`${diagnosis.task}.`),
      );
      const isHandled =
        reaction === 'expects' || (reaction === 'notices' && !isViolation(kind) && !neverSucceeds);
      return kind === 'fault' || isHandled ? [] : taskThrows(diagnosis, neverSucceeds);
    });
  }

  /** @param witnesses whether each witness was reached */
  constantResults(witnesses: readonly boolean[]): readonly Finding[] {
    if (!witnesses.includes(false)) return [];
    // The finding stands only if the same witnesses are missing in every scope.
    const site = String(witnesses);
    return [...this.#results].flatMap(([task, [result, other]]) =>
      other === undefined && result !== 'undefined'
        ? { ...constantResult({ task, text: `returns ${abbreviate(result ?? '')}` }), site }
        : [],
    );
  }
}
