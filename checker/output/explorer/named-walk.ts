/**
 * Preserves the explorer's walk (the path that its user has chosen) when the model is edited. A walk identifies transitions by index, which
 * an edit can change, so this records them by name and finds them again.
 */

import { stringifyJson } from '../../language/values/canonical.ts';
import { descriptionOf } from '../../search/semantics/transition-text.ts';
import type { StateNode } from './position.ts';
import type { PathReplayer } from './replayed-walk.ts';
import { type ExplorerPath, emptyPath, stepTo } from './walk.ts';

export interface NamedPath {
  readonly walk: ExplorerPath;
  /** The first entry is the initial state. Several transitions may share a name: the step was the one at index `rank`, out of `total`. */
  readonly steps: readonly { name: string; state: string; rank: number; total: number }[];
}

export function withNames(replayer: PathReplayer, walk: ExplorerPath): NamedPath | undefined {
  const replayed = replayer.replay(walk);
  if (typeof replayed === 'string') return undefined;
  const steps = replayed.nodes.map((position) => {
    const step = position.execution.steps.at(-1);
    const name = step === undefined ? 'the initial state' : descriptionOf(step.transition);
    const { previous, json } = position;
    const candidates = previous
      ? successorsNamed(previous, name).map(([, next]) => next)
      : replayed.starts;
    return {
      name,
      state: stringifyJson(json),
      rank: candidates.indexOf(position),
      total: candidates.length,
    };
  });
  return { walk, steps };
}

/** Replays a walk in a changed model, up to the first step that no longer applies. Returns undefined if the model cannot be built. */
export function renumberPath(replayer: PathReplayer, { walk, steps }: NamedPath) {
  const model = replayer.replay(emptyPath(walk));
  if (typeof model === 'string') return undefined;
  const indices: number[] = [];
  let position: StateNode | undefined;
  for (const { name, state, rank, total } of steps) {
    const candidates = position ? successorsNamed(position, name) : [...model.starts.entries()];
    const sameState = candidates.find(([, { json }]) => stringifyJson(json) === state);
    const match = sameState ?? (candidates.length === total ? candidates[rank] : undefined);
    if (match === undefined) break;
    indices.push(match[0]);
    position = match[1];
  }
  const [[start = 0, ...choices], lostStep] = [indices, steps[indices.length]];
  const prefix = stepTo({ ...(lostStep ? emptyPath(walk) : walk), start, choices }, walk.taken);
  const step = `step ${indices.length} of ${steps.length - 1} (${lostStep?.name})`;
  return {
    walk: prefix,
    problem: lostStep && `The model has changed, and ${step} no longer applies.`,
  };
}

/** The positions (states, with their executions) after the transitions with this name, each with the index of its transition. */
const successorsNamed = (from: StateNode, name: string) =>
  from.enabled
    .filter(({ successor }) => descriptionOf(successor.transition) === name)
    .map(({ number }) => [number, from.after(number)!] as const);
