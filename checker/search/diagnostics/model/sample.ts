import { isImmutable } from 'immutable';
import type { Configuration } from '../../../language/spec/configuration.ts';
import { isObject } from '../../../language/validators.ts';
import { isPlain } from '../../../language/values/canonical-key.ts';
import { transitionSystemOf } from '../../semantics/configured-system.ts';
import type { ModelState } from '../../semantics/transition-system.ts';

/**
 * A sample of a search's states, with the user's functions. Diagnostics that compare a model's syntax with its behaviour, such as the one
 * for misspelt fields, take it as input.
 */
export interface ModelSample {
  readonly configuration: Configuration;
  /** The user's functions that the model and its properties can reach. */
  readonly functions: readonly object[];
  readonly states: readonly ModelState[];
  /** All objects in these states. */
  readonly objects: ReadonlySet<object>;
}

const MAX_STATES = 96;

export function sampleOf(
  configuration: Configuration,
  functions: readonly object[],
  candidates: readonly ModelState[],
): ModelSample {
  const system = transitionSystemOf(configuration);
  const states = candidates.slice(0, MAX_STATES);
  const objects = objectsIn(states.map((state) => system.view(state).view));
  return { configuration, functions, states, objects };
}

/** The plain objects, arrays, Records and collections in a value. */
export function objectsIn(value: unknown, found = new Set<object>()): ReadonlySet<object> {
  if (!isObject(value) || found.has(value)) return found;
  if (!isImmutable(value) && !isPlain(value) && !Array.isArray(value)) return found;
  found.add(value);
  for (const child of isImmutable(value) ? value.toSeq() : Object.values(value))
    objectsIn(child, found);
  return found;
}
