/** Decides the built-in liveness properties, such as `eventually` and `leadsTo`, by searching the state graph for a fair lasso. */

import { fairCycle } from './cycle.ts';
import type { Demand } from './demand.ts';
import { fairComponents } from './fair-components.ts';
import { type Fairness, type Graph, isCut, isStop } from './graph.ts';
import { type Region, regionOf } from './region.ts';
import type { Path } from './shortest-paths.ts';

/** An infinite execution: a path from a reachable state, then a cycle forever. If the cycle is empty, the execution stops. */
export interface Lasso extends Path {
  /** The transitions of the cycle, by index. */
  readonly cycle: readonly number[];
}

export type Decision =
  | { readonly verdict: 'holds' }
  | { readonly verdict: 'violated'; readonly lasso: Lasso }
  /** No execution of the graph violates the obligation, but a transition was pruned where it may be pending. */
  | { readonly verdict: 'undecided'; readonly isEverRaised: boolean };

/**
 * Decides whether every fair execution of a graph meets an obligation. It is sound and complete: if there is a violation, it finds either a
 * fair lasso or a state in which a fair execution may stop forever.
 */
export function decide(graph: Graph, fairness: Fairness, demand: Demand): Decision {
  const region = regionOf(graph, demand);
  const lasso = nearestLasso(graph, fairness, region, (state) => !demand.isMet(state));
  if (lasso !== undefined) return { verdict: 'violated', lasso };
  return region.open.some((state) => isCut(graph, state))
    ? { verdict: 'undecided', isEverRaised: demand.isEverRaised }
    : { verdict: 'holds' };
}

/**
 * The nearest fair execution that stays in a region forever; undefined if there is none.
 * @param isAccepting the cycle must visit at least one such state, or the execution must stop in one
 */
export function nearestLasso(
  graph: Graph,
  fairness: Fairness,
  { states, pathTo }: Pick<Region, 'states' | 'pathTo'>,
  isVisited: (state: number) => boolean,
): Lasso | undefined {
  const fair = fairComponents(graph, fairness, states, isVisited);
  const isEnd = (state: number) => isVisited(state) && isStop(graph, fairness, state);
  const nearest = states.find((state) => fair[state] !== 0 || isEnd(state));
  if (nearest === undefined) return undefined;
  const isInside = (other: number) => fair[other] === fair[nearest];
  const cycle = isEnd(nearest) ? [] : fairCycle(graph, fairness, nearest, isInside, isVisited);
  return { ...pathTo(nearest), cycle };
}
