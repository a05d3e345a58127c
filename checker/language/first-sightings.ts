/**
 * A thread of a parallel search sees only some calls of the model. Code whose result depends on a combination of calls reports each new
 * fact here, and the other threads then repeat the calls that showed it.
 */

import { DynamicVariable } from './dynamic-variable.ts';

/** Something that is told apart from others of its name by the order in which they are first used. */
export interface NamedByFirstUse {
  /** The table within which it must be told apart. */
  readonly registry: object;
  /** Describes all those of this name, in the plural. */
  readonly namesakes: string;
  readonly remedy: string;
}

export const sightingListener = new DynamicVariable<(named?: NamedByFirstUse) => void>(() => {});

export const noteFirstSighting = (named?: NamedByFirstUse): void => sightingListener.value(named);
