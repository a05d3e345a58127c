/**
 * Preserves the explorer's path when the model is edited. A path identifies transitions by index, which an edit can change, so this records
 * them by name and finds them again.
 */

import { ownValue } from '../../language/collections.ts';
import { stringifyJson } from '../../language/values/canonical.ts';
import { hashOf } from '../../language/values/hash.ts';
import type { Transition } from '../../search/semantics/transition.ts';
import { descriptionOf, taskOf, transitionKey } from '../../search/semantics/transition-text.ts';
import { type ExplorerPath, emptyPath, pathFromText, pathToText, stepTo } from './path.ts';
import type { PathReplayer } from './replayed-path.ts';
import type { StateNode } from './state-node.ts';

export interface NamedPath {
  readonly path: ExplorerPath;
  /** The first entry is the initial state. A link that was written by hand has none. */
  readonly steps: readonly NamedStep[];
}

/** Several transitions may share a name: the step was the one at index `rank`, out of `total`. */
interface NamedStep {
  /** Digests of its `nameOf`, and of the state that it led to. */
  readonly name: string;
  readonly state: string;
  readonly rank: number;
  readonly total: number;
  /** It is too long for a link. */
  readonly description?: string | undefined;
}

/** Names the steps of a path, and the property that they violate. Returns undefined if the model cannot take them. */
export function withNames(replayer: PathReplayer, path: ExplorerPath): NamedPath | undefined {
  const choices = [...path.choices, ...(path.otherDraws ?? [])];
  const replayed = replayer.replay({ ...path, choices });
  if (typeof replayed === 'string' || replayed.problem !== undefined) return undefined;
  const steps = replayed.nodes.map((node) => {
    const transition = node.execution.steps.at(-1)?.transition;
    const name = transition ? nameOf(transition) : '';
    const candidates = node.previous
      ? successorsNamed(node.previous, name).map(([, next]) => next)
      : replayed.starts;
    const [rank, total] = [candidates.indexOf(node), candidates.length];
    const description = transition ? descriptionOf(transition) : 'the initial state';
    return { name, state: stateOf(node), rank, total, description };
  });
  const { evaluations } = replayed.nodes.at(-1)!;
  const { shows = evaluations.find(({ result }) => result === 'violated')?.name } = path;
  return { path: { ...path, shows }, steps };
}

/**
 * Replays a path in a model that may have changed, up to the first step that no longer applies. Returns undefined if the model cannot be
 * built.
 */
export function renumberPath(replayer: PathReplayer, { path, steps }: NamedPath) {
  const model = replayer.replay(emptyPath(path));
  if (typeof model === 'string') return undefined;
  const matches: Candidate[] = [];
  for (const step of steps) {
    const node = matches.at(-1)?.[1];
    const match = matchOf(
      step,
      node ? successorsNamed(node, step.name) : [...model.starts.entries()],
    );
    if (match === undefined) break;
    matches.push(match);
  }
  const indices = matches.map(([index]) => index);
  const [[start = 0, ...all], lostStep] = [indices, steps[indices.length]];
  const length = Math.min(path.choices.length, steps.length - 1);
  const whole = { ...path, otherDraws: path.otherDraws && all.slice(length) };
  const prefix = { ...(lostStep ? emptyPath(path) : whole), start, choices: all.slice(0, length) };
  const step =
    indices.length > length ? 'a step after another draw' : `step ${indices.length} of ${length}`;
  const description = lostStep?.description ? ` (${lostStep.description})` : '';
  return {
    path: stepTo(prefix, path.taken),
    problem: lostStep
      ? `The model has changed, and ${step}${description} no longer applies.`
      : describeChangedCall(matches, steps),
  };
}

/** An initial state or a successor, after its index. */
type Candidate = readonly [index: number, node: StateNode];

/** Prefers a candidate with the same state, and then the one in the same place, unless their number has changed. */
function matchOf({ state, rank, total }: NamedStep, candidates: readonly Candidate[]) {
  const inPlace = candidates.length === total ? candidates.slice(rank, rank + 1) : [];
  return [...inPlace, ...candidates].find(([, node]) => stateOf(node) === state) ?? inPlace[0];
}

/** The name of a task's step leaves out its values, so the user is shown the first step that differs, which may be another call. */
function describeChangedCall(matches: readonly Candidate[], steps: readonly NamedStep[]) {
  const number = matches.findIndex(([, node], at) => at > 0 && stateOf(node) !== steps[at]?.state);
  const transition = matches[number]?.[1].execution.steps.at(-1)?.transition;
  if (transition === undefined || taskOf(transition) === undefined) return undefined;
  return `The model has changed, and so has step ${number} (${descriptionOf(transition)}).`;
}

const digestOf = (text: string): string => (hashOf(text) % 36 ** 5).toString(36);

const stateOf = ({ json }: StateNode): string => digestOf(stringifyJson(json));

/** The step of a task is named by its first event, such as `db.get`, without the values that follow, because an edit may change them. */
function nameOf(transition: Transition): string {
  if (transition.kind !== 'action' || transition.words === undefined)
    return digestOf(descriptionOf(transition));
  const [event] = transition.words.split(/[(,]/, 1);
  return digestOf(`${transitionKey(transition)} ${event}`);
}

/** The successors by the transitions with this name, each with the index of its transition. */
const successorsNamed = (from: StateNode, name: string): readonly Candidate[] =>
  from.enabled
    .filter(({ successor }) => nameOf(successor.transition) === name)
    .map(({ number }) => [number, from.after(number)!] as const);

/** Encodes a named path as a URL fragment. Each step is written `name-state`, followed by `-rank-total` unless its name is unique. */
export function linkToText({ path, steps }: NamedPath): string {
  const texts = steps.map(({ name, state, rank, total }) =>
    [name, state, ...(total === 1 ? [] : [rank, total])].join('-'),
  );
  return pathToText(path) + (texts.length === 0 ? '' : `&steps=${texts.join('.')}`);
}

/** Parses a URL fragment. @param descriptions those of the steps that are known, by `name-state` */
export function linkFromText(
  text: string,
  descriptions: Readonly<Record<string, string>>,
): NamedPath {
  const texts = new URLSearchParams(text).get('steps')?.split('.') ?? [];
  const steps = texts.map((step) => {
    const [name = '', state = '', rank = 0, total = 1] = step.split('-');
    const description = ownValue(descriptions, `${name}-${state}`);
    return { name, state, rank: Number(rank), total: Number(total), description };
  });
  const path = pathFromText(text);
  // A link that has been cut off or edited names other steps than it takes.
  const isWhole = steps.length === 1 + path.choices.length + (path.otherDraws?.length ?? 0);
  return { path, steps: isWhole ? steps : [] };
}
