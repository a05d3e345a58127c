/** The interface by which a model of async code watches its own search, to add built-in properties and warnings to those of the spec. */

import type { Finding } from '../findings/finding.ts';

/** The name of the property that async code is always checked for. Results list it only if it is violated. */
export const NO_TASK_FAILURE = 'no task has a failed assertion or an unhandled bug';

/** The other built-in properties of async code that runs against real servers or live fakes. */
export const NO_HANG = 'every task ends';
export const NO_OPEN_TRANSACTION = 'no transaction is left open';

/** One predicate of a declared property, as a monitor sees it. */
export interface PropertyTest {
  /** `deadlock` stands for the predicate of `deadlockFree`. */
  readonly kind: 'safety' | 'witness' | 'liveness' | 'deadlock';
  /** Evaluates the predicate. Only a predicate over steps reads `before`. */
  readonly holds: (state: object, before: object) => boolean;
}

/** The outcome of the search that a monitor has watched. */
export interface SearchSummary {
  /** Whether the monitor has observed every state. */
  readonly isComplete: boolean;
  readonly isViolated: boolean;
  /** Whether the search reached each declared witness. */
  readonly witnesses: readonly boolean[];
}

/** Watches one search of a model that has its own criteria for a verdict. */
export interface Monitor {
  /**
   * Observes a reachable state in which the search computes an action, with the action's argument. The call is memoised with
   * the action, so its side effects must depend only on the fields of the state that it reads.
   */
  observe(action: { readonly name: string; readonly argument: unknown }, state: never): void;
  /** Pure predicates, each of which marks possible violations. The search finds the first state that each of them marks. */
  readonly probes: readonly ((state: never) => boolean)[];
  /** Why a state that a probe has marked is a violation; undefined if the properties have turned out to expect it. */
  violationIn(state: never): string | undefined;
  findings(search: SearchSummary): readonly Finding[];
  /** The findings of other scopes that this search disproves, such as "this timer never fires". */
  readonly refuted: readonly Pick<Finding, 'code' | 'subject'>[];
}
