/**
 * Each purity test includes a watched run, in which the checker observes how a function uses its input. Some mistakes fail silently, such as
 * a write whose exception is caught. After one of them the function runs again with the mistake corrected, and it is rejected only if that
 * changes its result.
 */

import { DynamicVariable } from '../dynamic-variable.ts';
import type { SilentMistake } from '../errors.ts';
import { callerLocation } from '../findings/stack.ts';

/** A write to the frozen input, a lookup with a plain object as the key, or a read that takes one type for another. */
export type MistakeKind = 'write' | 'key' | 'read';

export interface WatchedRun {
  /** The first mistake of each kind. */
  readonly mistakes: Map<MistakeKind, SilentMistake>;
  readonly corrected: MistakeKind | undefined;
}

export const watchedRun = new DynamicVariable<WatchedRun | undefined>(undefined);

/**
 * Records a mistake of the running function, if its run is watched.
 * @returns whether the caller must now do what the function intended
 */
export function noteMistake(kind: MistakeKind, description: string): boolean {
  const run = watchedRun.value;
  if (run?.mistakes.has(kind) === false)
    run.mistakes.set(kind, { description, locate: callerLocation() });
  return run?.corrected === kind;
}
