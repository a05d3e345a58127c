/**
 * Converts whole states to JSON and back, so that a freshly loaded copy of a model can be run on them in another process. Comparing its
 * results with the original's reveals hidden mutable state.
 */

import { ModelError } from '../../language/errors.ts';
import { exactJson, type Json } from '../../language/values/canonical.ts';
import { ProcessId } from '../../language/values/process-id.ts';
import { toStateValue } from '../../language/values/state-value.ts';
import type { ModelState } from '../semantics/transition-system.ts';
import { StoredJson } from './stored-json.ts';

/**
 * Serialises a state for a later process to read. Returns an empty list if reading would fail because the library's `value` function, which
 * creates Records, rejects a field name.
 */
export function serialiseState(state: ModelState): readonly Json[] {
  const data = exactJson(state);
  try {
    deserialiseState(data);
    return [data];
  } catch (error) {
    if (error instanceof ModelError) return [];
    throw error;
  }
}

/** Deserialises a state. Its Records are untyped, like those of `value`, because Record types do not survive across processes. */
export function deserialiseState(data: Json): ModelState {
  const untyped = JSON.parse(JSON.stringify(data), (key, value) =>
    key === '#record' ? 'Record' : value,
  );
  // `serialiseState` wrote this JSON from a state.
  return toStateValue(json.read(untyped) as ModelState);
}

const json = new StoredJson((name) => {
  const id = ProcessId.known(name);
  if (id === undefined) throw new ModelError(`there is no process ${name}.`);
  return id;
});
