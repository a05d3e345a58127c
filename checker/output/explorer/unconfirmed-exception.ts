/** Keeps an exception that only the browser has seen from counting as a violation, because the code may just need Node.js. */

import {
  NO_EXCEPTION,
  NO_TASK_ERROR,
  NO_TASK_FAILURE,
} from '../../language/model/built-in-properties.ts';
import { reasonSummary } from '../../search/trace/trace.ts';
import { type ExplorerPath, emptyPath, stepTo } from './path.ts';
import type { PathRecording } from './recording.ts';
import type { ReplayedPath } from './replayed-path.ts';
import type { StateNode } from './state-node.ts';

const EXCEPTIONS = [NO_EXCEPTION, NO_TASK_FAILURE, NO_TASK_ERROR];

/**
 * Cuts a path that Node.js has not run before the exception at its end, and explains that as its `problem`. Returns undefined if it ends
 * without one, or with one that Node.js has seen on another path.
 */
export function cutBeforeException(
  replayed: ReplayedPath,
  path: ExplorerPath,
  recordings: readonly PathRecording[],
): { readonly replayed: ReplayedPath; readonly path: ExplorerPath } | undefined {
  const seen = recordings.map(({ trace }) => trace.spec === path.spec && trace.property.reason);
  const exceptionIn = ({ evaluations }: StateNode) =>
    evaluations.find(
      ({ name, reason = '' }) => EXCEPTIONS.includes(name) && !seen.includes(reason),
    );
  const { nodes } = replayed;
  const length = nodes.findLastIndex((node, index) => index === 0 || !exceptionIn(node));
  const next = nodes[length + 1];
  if (next === undefined) return undefined;
  const problem = `The browser cannot run this step, so it was not taken: ${reasonSummary(exceptionIn(next)?.reason ?? '')}\nThat exception is a violation only if Node.js throws it too, which the command explore can tell. The usual cause is code that uses Buffer, process or an environment variable.`;
  const choices = path.choices.slice(0, length);
  return {
    replayed: { ...replayed, nodes: nodes.slice(0, length + 1), problem },
    path: stepTo({ ...emptyPath(path), start: path.start, choices }, path.taken),
  };
}
