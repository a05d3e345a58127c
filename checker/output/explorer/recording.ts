/**
 * Records what a model does along a path. The browser runs the model again, without the globals and the environment of Node.js, so the page
 * compares its own recording with one from Node.js before it trusts its run.
 */

import { ignoringErrors } from '../../language/errors.ts';
import { stringifyJson } from '../../language/values/canonical.ts';
import { hashOf } from '../../language/values/hash.ts';
import { redact } from '../../language/values/secrets.ts';
import { descriptionOf, transitionKey } from '../../search/semantics/transition-text.ts';
import type { Trace } from '../../search/trace/trace.ts';
import { type ExplorerPath, pathFromText, pathToText, stepTo } from './path.ts';
import type { PathReplayer } from './replayed-path.ts';
import type { StateNode } from './state-node.ts';
import { traceToSave } from './trace-of-path.ts';

/** It is embedded in pages, so it has no secrets, and neither has the input of its digests. */
export interface PathRecording {
  /** The path, as from `pathKey`. */
  readonly key: string;
  /** One for each state, and then one for the verdict of the trace. */
  readonly digests: readonly number[];
  readonly trace: Trace;
  /** The names of the configuration's properties. */
  readonly properties: readonly string[];
}

/** Identifies a path, however many of its steps are undone. */
export const pathKey = (path: ExplorerPath): string => pathToText(stepTo(path, Infinity));

/** Evaluating the properties takes longer with each step, so it is done only in this many states, and in the last one. */
const MAX_EVALUATED_STATES = 100;

/** Runs the path with this key. Returns undefined if the model cannot be built, or throws. */
export const recordPath = (replayer: PathReplayer, key: string): PathRecording | undefined =>
  ignoringErrors(() => {
    const path = pathFromText(key);
    const replayed = replayer.replay(path);
    if (typeof replayed === 'string') return undefined;
    const { nodes } = replayed;
    const trace = traceToSave(replayed, path);
    const digests = nodes.map((node, index) =>
      digestOf(node, index < MAX_EVALUATED_STATES || node === nodes.at(-1)),
    );
    return {
      key,
      digests: [...digests, hashOf(`${trace.property.name} ${trace.loop}`)],
      trace,
      properties: nodes[0]!.configuration.properties.map(({ name }) => name),
    };
  });

export const recordAll = (
  replayer: PathReplayer,
  paths: readonly ExplorerPath[],
): readonly PathRecording[] =>
  [...new Set(paths.map(pathKey))].flatMap((key) => recordPath(replayer, key) ?? []);

/** Descriptions and reasons are left out, because they abbreviate a secret and its placeholder differently. */
function digestOf(node: StateNode, isEvaluated: boolean): number {
  const transition = node.execution.steps.at(-1)?.transition;
  const step = transition ? transitionKey(redact(transition)) : '';
  const results = isEvaluated ? node.evaluations.map(({ result }) => result) : [];
  return hashOf(stringifyJson([step, redact(node.json), results]));
}

/** The number of steps after which a model first departs from a recording; undefined if it does the same. */
export function findDeparture(
  replayer: PathReplayer,
  recording: PathRecording,
): number | undefined {
  const own = recordPath(replayer, recording.key);
  const index = recording.digests.findIndex(
    (digest, at) => digest !== own?.digests[at] || isOtherCall(recording.trace, own.trace, at),
  );
  return index < 0 ? undefined : Math.min(index, recording.trace.steps.length);
}

/** The arguments of a call may leave no mark on the state. They are compared only if neither description abbreviates them. */
function isOtherCall(recorded: Trace, own: Trace, number: number): boolean {
  const [a = '', b = ''] = [recorded, own].map(({ steps }) => {
    const step = steps[number - 1];
    return step && descriptionOf(step.transition);
  });
  return a !== b && !(a + b).includes('…');
}
