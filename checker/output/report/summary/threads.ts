/** Describes how `--strategy parallel` has divided the searches of a check. */

import { joinNames } from '../../../language/values/format.ts';
import { KIND_TRAITS } from '../../../search/engine/kind-traits.ts';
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
  const unit = KIND_TRAITS[result.kind].worker ?? 'thread';
  const threads = `on ${pluralise(threadCount(result), unit)}`;
  const obstacles = all.flatMap(({ obstacle }) => obstacle ?? []);
  if (obstacles.length === 0) return threads;
  const reason = `on one ${unit}, as under --strategy bfs, because of ${joinNames([...new Set(obstacles)])}`;
  if (obstacles.length < all.length)
    return `${threads}, but in ${pluralise(obstacles.length, 'scope')} ${reason}`;
  return threadCount(result) > 1 ? `${threads} at first, and then ${reason}` : reason;
}

/** An option that `--strategy parallel` rejects, as the reader of this result must write it. */
export const inOneThread = (option: string, { threads }: CheckResult): string =>
  threads ? `${option} with --strategy bfs` : option;
