/** `eventually` is satisfied once its goal has been true. This file finds the faults after which that goal is false for good. */

import { BitSet } from './bit-set.ts';
import { decide } from './decide.ts';
import { AVOIDED, type Draws } from './draws.ts';
import type { FairnessConstraints, Graph } from './graph.ts';
import type { Obligation } from './obligation.ts';
import { type GraphPath, ShortestPaths } from './shortest-paths.ts';

type Goal = Obligation['isMet'];

/** A transition that makes a goal false. */
interface Loss {
  readonly source: number;
  readonly edge: number;
}

/**
 * Finds a transition that makes a goal false, after which some fair execution never reaches it again. It must be a fault, unless the goal
 * is never lost without one, as when a lease ends some ticks after a lost renewal. There is none if a fair execution without faults can also
 * lose a goal for good, since the goals are then meant to pass.
 * @param graph with the transitions of all states, including those that meet the goals
 * @param goals one for each process or pair of processes
 */
export function findUndoneGoal(
  graph: Graph,
  fairness: FairnessConstraints,
  goals: readonly Goal[],
  isFault: (label: number) => boolean,
  draws: Draws | undefined,
): GraphPath | undefined {
  const losses = goals.map((goal) => lossesOf(graph, goal));
  if (losses.every(({ length }) => length === 0)) return undefined;
  const isFaulty = (edge: number) => isFault(graph.labels[edge]!);
  const count = graph.offsets[graph.size]!;
  const targets = graph.targets.slice(0, count).map((to, edge) => (isFaulty(edge) ? AVOIDED : to));
  const faultless = { ...graph, targets };
  const reached = new BitSet(graph.size);
  for (const state of new ShortestPaths(faultless).reachable(graph.roots, () => true))
    reached.add(state);
  const isFaultless = ({ source, edge }: Loss) => reached.has(source) && !isFaulty(edge);
  const findFinal = (within: Graph, select: (all: readonly Loss[]) => readonly Loss[]) => {
    for (const [index, goal] of goals.entries()) {
      const loss = finalLossAmong(select(losses[index]!), within, fairness, goal, draws);
      if (loss !== undefined) return loss;
    }
    return undefined;
  };
  if (findFinal(faultless, (all) => all.filter(isFaultless))) return undefined;
  const loss = findFinal(graph, (all) =>
    all.some(isFaultless) ? all.filter(({ edge }) => isFaulty(edge)) : all,
  );
  return loss && { source: loss.source, stem: [loss.edge] };
}

function lossesOf({ size, offsets, targets }: Graph, isMet: Goal): readonly Loss[] {
  const losses: Loss[] = [];
  for (let source = 0; source < size; source++) {
    if (!isMet(source)) continue;
    for (let edge = offsets[source]!; edge < offsets[source + 1]!; edge++)
      if (targets[edge]! >= 0 && !isMet(targets[edge]!)) losses.push({ source, edge });
  }
  return losses;
}

/** A loss after which some fair execution never meets the goal. This is a `leadsTo` from the targets of the losses. */
function finalLossAmong(
  losses: readonly Loss[],
  graph: Graph,
  fairness: FairnessConstraints,
  isMet: Goal,
  draws: Draws | undefined,
): Loss | undefined {
  if (losses.length === 0) return undefined;
  const triggers = new BitSet(graph.size);
  for (const { edge } of losses) triggers.add(graph.targets[edge]!);
  const isTriggered = (state: number) => triggers.has(state);
  const obligation = { operator: 'leads-to', isMet, isTriggered, isEverTriggered: true } as const;
  const decision = decide(graph, fairness, obligation, draws);
  if (decision.verdict !== 'violated') return undefined;
  return losses.find(({ edge }) => graph.targets[edge] === decision.lasso.source);
}
