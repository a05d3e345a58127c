/**
 * Lets a caller name coverage items for each transition, so that a search returns a shortest path to every item. These paths serve as test
 * cases for an implementation of the protocol.
 */

import type { Message } from '../../language/model/effects.ts';

/** The aspects of a transition that matter for coverage. */
export interface TransitionSummary {
  /** The name under which it is counted: an action, `timer NAME`, `receive KIND`, or a fault. */
  readonly name: string;
  /** The role of the acting process, or undefined for a global step. */
  readonly role?: string | undefined;
  /** The local states of the process before and after the transition, if a model function ran. */
  readonly change?: { readonly before: unknown; readonly after: unknown } | undefined;
  readonly sent: readonly Message[];
}

/** Returns the coverage items of a transition. They must be the same for interchangeable processes. */
export type CoverageFunction = (transition: TransitionSummary) => readonly string[];
