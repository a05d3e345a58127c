/** Answers a question by looking for a fair end component: states in which a scheduler can stay. Nothing here uses the checker. */

import type { Edge, Graph } from './naive-graph.ts';
import type { Question } from './random-model.ts';

/** The sure edges are real, and all real moves are edges. So the answer is unknown only if a violation needs an unsure one. */
export function answer(graph: Graph, question: Question): 'violated' | 'holds' | 'unknown' {
  if (!isViolated(graph, question, () => true)) return 'holds';
  return isViolated(graph, question, ({ isSure }) => isSure) ? 'violated' : 'unknown';
}

type Next = (state: number) => readonly number[];

export function reach(starts: readonly number[], next: Next): readonly number[] {
  const reached = new Set(starts);
  for (const state of reached) for (const target of next(state)) reached.add(target);
  return [...reached];
}

/** The strongly connected components, by Kosaraju's algorithm. */
export function componentsOf(
  states: readonly number[],
  next: Next,
): readonly (readonly number[])[] {
  const sources = new Map(states.map((state): [number, number[]] => [state, []]));
  const open = new Set<number>();
  const finished: number[] = [];
  const visit = (state: number) => {
    if (open.has(state)) return;
    open.add(state);
    for (const target of next(state)) {
      sources.get(target)!.push(state);
      visit(target);
    }
    finished.push(state);
  };
  states.forEach(visit);
  const claimSources: Next = (state) => sources.get(state)!.filter((source) => open.delete(source));
  return finished
    .reverse()
    .flatMap((root) => (open.delete(root) ? [reach([root], claimSources)] : []));
}

const classOf = ({ cause, subject }: Edge): string => `${cause} ${subject}`;

function isViolated(graph: Graph, question: Question, mayTake: (edge: Edge) => boolean): boolean {
  const { kind, trigger, goal, fairness, isAlmostSure } = question;
  const isBad = (state: number) => !goal[graph[state]!.code];
  const enables = (state: number, edge: Edge) =>
    graph[state]!.edges.some((other) => classOf(other) === classOf(edge));
  const hasFairPart = (states: readonly number[]): boolean => {
    if (!states.some(isBad)) return false;
    const members = new Set(states);
    const isInside = (state: number) => members.has(state);
    const staying = (state: number) =>
      graph[state]!.edges.filter(
        (edge) =>
          mayTake(edge) &&
          (isAlmostSure ? edge.targets.every(isInside) : edge.targets.some(isInside)),
      );
    const parts = componentsOf(states, (state) =>
      staying(state).flatMap(({ targets }) => targets.filter(isInside)),
    );
    if (parts.length > 1) return parts.some(hasFairPart);
    const taken = new Set(states.flatMap(staying).map(classOf));
    const starved = states
      .flatMap((state) => graph[state]!.edges)
      .filter((edge) => fairness[edge.cause] && !taken.has(classOf(edge)));
    const unfair = starved.find(
      (edge) => fairness[edge.cause] === 'strong' || states.every((state) => enables(state, edge)),
    );
    return unfair === undefined || hasFairPart(states.filter((state) => !enables(state, unfair)));
  };
  const next: Next = (state) =>
    graph[state]!.edges.filter(mayTake).flatMap(({ targets }) =>
      targets.filter((target) => target >= 0),
    );
  const all = reach([0], next);
  if (kind === 'eventuallyAlways') return hasFairPart(all);
  const triggered = {
    eventually: [0],
    leadsTo: all.filter((state) => trigger[graph[state]!.code]),
    alwaysEventually: all,
  }[kind];
  return hasFairPart(reach(triggered.filter(isBad), (state) => next(state).filter(isBad)));
}
