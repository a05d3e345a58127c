/** The search strategies, which determine the order in which states are expanded, and the heuristics that configure a guided search. */

import type { StrategyName } from '../../language/spec/variant.ts';

/** The indices of the states that have been found but not expanded. A plain array serves as a stack. */
export interface Frontier {
  push(state: number): void;
  /** Removes and returns the state to expand next. */
  pop(): number | undefined;
  readonly length: number;
}

/**
 * A kind of feature by which a guided search measures how rare a state is: one process without its numbers, the contents of two processes,
 * or the relative order of the numbers in one field across all processes.
 */
export type FeatureKind = 'processes' | 'pairs' | 'fields';

/** How a guided search ranks states. A state's rank is its cost plus a penalty for features that are common. */
export interface Heuristic {
  readonly features: readonly FeatureKind[];
  /** The cost of each timeout or request, and of each fault, on the path to a state. */
  readonly perInput: number;
  readonly perFault: number;
  /** The cost of each message in flight. A high cost favours executions that are nearly synchronous. */
  readonly perMessage: number;
  /** Makes crashes free, and counts features separately after one, so that what follows a restart is explored afresh. */
  readonly favoursCrashes?: boolean;
  /** The number of steps for which the search follows the best successor of the state that it chose. */
  readonly dive: number;
  /** Makes each dive avoid the steps and the messages of one random process, which then lags behind, like a deposed leader. */
  readonly isolates?: boolean;
}

/** A search from the initial states that follows one heuristic until it has found this many states. */
export interface Episode {
  readonly heuristic: Heuristic;
  readonly states: number;
}

/** Walks that follow causal chains. Their states are not counted, but they end once they have visited as many as the state limit. */
export interface ChainPlan {
  /** After this effort, the walks continue only if the model's chains are long. */
  readonly trialEffort?: number;
}

/** A round that only looks for counterexamples, which are replayed anyway. It tests purity on a small sample of calls. */
export type PartialRound = (
  | { readonly kind: 'walks' }
  | ({ readonly kind: 'chains' } & ChainPlan)
  | { readonly kind: 'episodes'; readonly episodes: readonly Episode[] }
) & {
  /** The effort at which the round ends. Effort is counted, in units of about one call of a model function. */
  readonly maxEffort?: number;
};

/** A round of a guided search. Callers give its index in the portfolio, which turns it into a partial round or a breadth-first search. */
export type Round = { readonly kind: 'portfolio'; readonly index: number } | PartialRound;

export const isPartial = (round: Round | undefined): round is PartialRound =>
  round !== undefined && round.kind !== 'portfolio';

/**
 * The strategies, keyed by their command-line names. Breadth-first search gives shortest counterexamples. Depth-first search finds deep
 * violations early, but with long traces. A guided search (`search/guided/`) prefers rare states. Random walks never finish.
 */
export const STRATEGIES = {
  bfs: { title: 'breadth-first', isSeeded: false },
  dfs: { title: 'depth-first', isSeeded: false },
  guided: { title: 'guided', isSeeded: true },
  random: { title: 'random walks', isSeeded: true },
} as const satisfies Record<StrategyName, object>;

export type { StrategyName };
