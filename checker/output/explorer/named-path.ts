/**
 * Preserves the explorer's path when the model is edited. A path identifies transitions by index, which an edit can change, so this records
 * them by name and finds them again.
 */

import { stringifyJson } from '../../language/values/canonical.ts';
import { descriptionOf } from '../../search/semantics/transition-text.ts';
import { type ExplorerPath, emptyPath, stepTo } from './path.ts';
import type { PathReplayer } from './replayed-path.ts';
import type { StateNode } from './state-node.ts';

export interface NamedPath {
  readonly path: ExplorerPath;
  /** The first entry is the initial state. Several transitions may share a name: the step was the one at index `rank`, out of `total`. */
  readonly steps: readonly { name: string; state: string; rank: number; total: number }[];
}

export function withNames(replayer: PathReplayer, path: ExplorerPath): NamedPath | undefined {
  const choices = [...path.choices, ...(path.otherDraws ?? [])];
  const replayed = replayer.replay({ ...path, choices });
  if (typeof replayed === 'string') return undefined;
  const steps = replayed.nodes.map((node) => {
    const step = node.execution.steps.at(-1);
    const name = step === undefined ? 'the initial state' : descriptionOf(step.transition);
    const { previous, json } = node;
    const candidates = previous
      ? successorsNamed(previous, name).map(([, next]) => next)
      : replayed.starts;
    return {
      name,
      state: stringifyJson(json),
      rank: candidates.indexOf(node),
      total: candidates.length,
    };
  });
  return { path, steps };
}

/** Replays a path in a changed model, up to the first step that no longer applies. Returns undefined if the model cannot be built. */
export function renumberPath(replayer: PathReplayer, { path, steps }: NamedPath) {
  const model = replayer.replay(emptyPath(path));
  if (typeof model === 'string') return undefined;
  const indices: number[] = [];
  let node: StateNode | undefined;
  for (const { name, state, rank, total } of steps) {
    const candidates = node ? successorsNamed(node, name) : [...model.starts.entries()];
    const sameState = candidates.find(([, { json }]) => stringifyJson(json) === state);
    const match = sameState ?? (candidates.length === total ? candidates[rank] : undefined);
    if (match === undefined) break;
    indices.push(match[0]);
    node = match[1];
  }
  const [[start = 0, ...all], lostStep] = [indices, steps[indices.length]];
  const length = Math.min(path.choices.length, steps.length - 1);
  const whole = { ...path, otherDraws: path.otherDraws && all.slice(length) };
  const prefix = { ...(lostStep ? emptyPath(path) : whole), start, choices: all.slice(0, length) };
  const step =
    indices.length > length ? 'a step after another draw' : `step ${indices.length} of ${length}`;
  return {
    path: stepTo(prefix, path.taken),
    problem: lostStep && `The model has changed, and ${step} (${lostStep.name}) no longer applies.`,
  };
}

/** The successors by the transitions with this name, each with the index of its transition. */
const successorsNamed = (from: StateNode, name: string) =>
  from.enabled
    .filter(({ successor }) => descriptionOf(successor.transition) === name)
    .map(({ number }) => [number, from.after(number)!] as const);
