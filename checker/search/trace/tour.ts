/** Finds a short cycle that takes every kind of edge of a small, strongly connected graph. */

import { groupBy } from '../../language/collections.ts';
import { InternalError } from '../../language/errors.ts';
import { checkDeadline } from '../limits/deadline.ts';

export interface TourEdge {
  readonly source: string;
  readonly target: string;
  readonly kind: string;
}

/**
 * A tour, and the path that leads to it from `start`. It is found greedily, so it may not be the shortest. A tour from `start` may have to
 * repeat its first steps in order to return, and those then become the lead-in.
 */
export function shortTour<Edge extends TourEdge>(edges: readonly Edge[], start: string) {
  const outgoing = groupBy(edges, ({ source }) => source);
  const tourFrom = (first: string) => {
    checkDeadline();
    const missing = new Set(edges.map(({ kind }) => kind));
    const tour: Edge[] = [];
    const continueTo = (isEnd: (edge: Edge) => boolean) => {
      for (const edge of shortestPath(outgoing, tour.at(-1)?.target ?? first, isEnd)) {
        tour.push(edge);
        missing.delete(edge.kind);
      }
    };
    while (missing.size > 0) continueTo(({ kind }) => missing.has(kind));
    if (tour.at(-1)?.target !== first) continueTo(({ target }) => target === first);
    return tour;
  };
  const direct = tourFrom(start);
  return direct
    .map(({ source }, index) => ({ leadIn: direct.slice(0, index), tour: tourFrom(source) }))
    .filter(({ leadIn, tour }) => leadIn.length + tour.length <= direct.length)
    .reduce((best, other) => (other.tour.length < best.tour.length ? other : best));
}

/** A shortest path whose last edge satisfies `isEnd`. */
function shortestPath<Edge extends TourEdge>(
  outgoing: ReadonlyMap<string, readonly Edge[]>,
  start: string,
  isEnd: (edge: Edge) => boolean,
): readonly Edge[] {
  const paths = new Map<string, readonly Edge[]>([[start, []]]);
  // The iteration also visits the states that it adds.
  for (const [state, path] of paths)
    for (const edge of outgoing.get(state) ?? []) {
      if (isEnd(edge)) return [...path, edge];
      if (!paths.has(edge.target)) paths.set(edge.target, [...path, edge]);
    }
  throw new InternalError('found no path between two states of a loop');
}
