/** `eventually` is satisfied once its goal has been true. This file finds the faults after which that goal is false for good. */

import { BitSet } from './bit-set.ts';
import { decide } from './decide.ts';
import { AVOIDED, type Draws } from './draws.ts';
import type { FairnessConstraints, Graph } from './graph.ts';
import type { Obligation } from './obligation.ts';
import { type GraphPath, ShortestPaths } from './shortest-paths.ts';

/** The goal of `eventually` for one process, one pair of processes or the whole system. */
export interface GraphGoal {
  /** It has the transitions of all states, including those that meet the goal. */
  readonly graph: Graph;
  readonly isMet: Obligation['isMet'];
  readonly draws: Draws | undefined;
}

/** A transition that makes a goal false. */
interface Loss {
  readonly source: number;
  readonly edge: number;
}

/**
 * Finds a transition that makes a goal false, after which some fair execution never reaches it again. It must be a fault, unless the goal
 * is never lost without one, as when a lease ends some ticks after a lost renewal. There is none if a fair execution without faults can also
 * lose a goal for good, since the goals are then meant to pass.
 */
export function findUndoneGoal<Goal extends GraphGoal>(
  goals: readonly Goal[],
  fairness: FairnessConstraints,
  isFault: (label: number) => boolean,
): { readonly goal: Goal; readonly path: GraphPath } | undefined {
  const suspects = new Map<Goal, readonly Loss[]>();
  for (const goal of goals) {
    const losses = lossesOf(goal);
    if (losses.length === 0) continue;
    const { graph } = goal;
    const isFaulty = (edge: number) => isFault(graph.labels[edge]!);
    const targets = graph.targets
      .slice(0, graph.offsets[graph.size])
      .map((to, edge) => (isFaulty(edge) ? AVOIDED : to));
    const faultless = { ...graph, targets };
    const reached = new BitSet(graph.size);
    for (const state of new ShortestPaths(faultless).reachable(graph.roots, () => true))
      reached.add(state);
    const ordinary = losses.filter(({ source, edge }) => reached.has(source) && !isFaulty(edge));
    if (finalLossAmong(ordinary, { ...goal, graph: faultless }, fairness)) return undefined;
    suspects.set(goal, ordinary.length > 0 ? losses.filter(({ edge }) => isFaulty(edge)) : losses);
  }
  for (const [goal, losses] of suspects) {
    const loss = finalLossAmong(losses, goal, fairness);
    if (loss !== undefined) return { goal, path: { source: loss.source, stem: [loss.edge] } };
  }
  return undefined;
}

function lossesOf({ graph: { size, offsets, targets }, isMet }: GraphGoal): readonly Loss[] {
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
  { graph, isMet, draws }: GraphGoal,
  fairness: FairnessConstraints,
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
