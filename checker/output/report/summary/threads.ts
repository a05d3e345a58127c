/** Describes how `--strategy parallel` has divided the searches of a check. */

import { joinNames } from '../../../language/values/format.ts';
import type { CheckResult } from '../../../search/engine/result.ts';
import { pluralise } from '../../text/numbers.ts';
import { searchesOf } from '../scopes-section.ts';

const threadsOf = (result: CheckResult) =>
  searchesOf(result).flatMap(({ threads }) => threads ?? []);

/** The most threads that one of the searches had. */
export const threadCount = (result: CheckResult): number =>
  Math.max(1, ...threadsOf(result).map(({ expansions = [] }) => expansions.length));

/** Returns undefined for any other strategy. */
export function describeThreads(result: CheckResult): string | undefined {
  const all = threadsOf(result);
  if (all.length === 0) return undefined;
  const threads = `on ${pluralise(threadCount(result), 'thread')}`;
  const obstacles = all.flatMap(({ obstacle }) => obstacle ?? []);
  if (obstacles.length === 0) return threads;
  const reason = `on one thread, as under --strategy bfs, because of ${joinNames([...new Set(obstacles)])}`;
  return obstacles.length === all.length
    ? reason
    : `${threads}, but in ${pluralise(obstacles.length, 'scope')} ${reason}`;
}

/** An option that `--strategy parallel` rejects, as the reader of this result must write it. */
export const inOneThread = (option: string, { threads }: CheckResult): string =>
  threads ? `${option} with --strategy bfs` : option;
