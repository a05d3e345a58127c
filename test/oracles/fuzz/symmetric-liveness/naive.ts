/** Decides a built-in liveness property on the graph of the reference semantics, by end components. It knows nothing of symmetry. */

import { groupBy } from '../../../../checker/language/collections.ts';
import type { Subject } from '../../../../checker/language/model/subject.ts';
import type { Property } from '../../../../checker/language/property/property.ts';
import type { Configuration } from '../../../../checker/language/spec/configuration.ts';
import type { EngineDecision } from '../../../../checker/search/engine/engine.ts';
import type { Edge, Problem } from '../../../unit/search/liveness/brute-force.ts';
import { type Graph, problemsOf } from '../../reference/liveness.ts';
import { componentsOf, reach } from '../old-numbers/naive-liveness.ts';

/** A transition, with all outcomes of its draw if the property holds with probability 1. */
type Move = Edge & { readonly outcomes: readonly (number | null)[] };

export function decideNaively(
  graph: Graph,
  configuration: Configuration,
  property: Property<Subject>,
): EngineDecision['kind'] {
  const drawKeys = graph.steps.map(({ from, transition, draw }, index) =>
    property.probability && draw !== undefined ? JSON.stringify([from, transition, draw]) : index,
  );
  const draws = groupBy([...drawKeys.keys()], (index) => drawKeys[index]);
  const kinds = problemsOf(graph, configuration, property).map((problem) => {
    const moves = problem.edges.map((edge, index) => ({
      ...edge,
      outcomes: draws.get(drawKeys[index])!.map((outcome) => graph.steps[outcome]!.to),
    }));
    const bySource = groupBy(moves, ({ from }) => from);
    return decideProblem(problem, (state) => bySource.get(state) ?? []);
  });
  return (['found', 'undecided'] as const).find((kind) => kinds.includes(kind)) ?? 'nothing';
}

function decideProblem(problem: Problem, movesFrom: (state: number) => readonly Move[]) {
  const { operator, roots, met, raised, strong } = problem;
  const all = [...met.keys()];
  const isUnmet = (state: number) => !met[state];
  const unmetAfter = (state: number) =>
    movesFrom(state)
      .flatMap(({ to }) => to ?? [])
      .filter(isUnmet);
  const sources = operator === 'eventually' ? roots : all.filter((state) => raised[state]);
  const staying =
    operator === 'eventually-always' ? all : reach(sources.filter(isUnmet), unmetAfter);
  const isPruned = (state: number) => movesFrom(state).some(({ to }) => to === null);
  const enables = (state: number, fairClass: number) =>
    movesFrom(state).some(({ classes }) => classes.includes(fairClass));
  const hasFairPart = (states: readonly number[]): boolean => {
    if (!states.some(isUnmet)) return false;
    const members = new Set<number | null>(states);
    const inner = (state: number) =>
      movesFrom(state).filter(({ outcomes }) => outcomes.every((to) => members.has(to)));
    const parts = componentsOf(states, (state) => inner(state).map(({ to }) => to!));
    if (parts.length > 1) return parts.some(hasFairPart);
    if (states.length === 1 && isPruned(states[0]!)) return false;
    const taken = new Set(states.flatMap(inner).flatMap(({ classes }) => classes));
    const starved = [...strong.keys()].find(
      (one) =>
        !taken.has(one) && states[strong[one] ? 'some' : 'every']((state) => enables(state, one)),
    );
    return starved === undefined || hasFairPart(states.filter((state) => !enables(state, starved)));
  };
  const canStop = (state: number) => isUnmet(state) && hasFairPart([state]);
  if (staying.some(canStop) || hasFairPart(staying)) return 'found';
  const isSettledByPrefix =
    operator === 'eventually' || (operator === 'leads-to' && raised.includes(true));
  return (isSettledByPrefix ? staying : all).some(isPruned) ? 'undecided' : 'nothing';
}
