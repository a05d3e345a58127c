/** Compares the JSON of a saved trace with the model's, so that a failed replay can say exactly where they differ. */

import { minBy, ownValue } from '../../language/collections.ts';
import { type Json, stringifyJson } from '../../language/values/canonical.ts';
import { formatJson } from '../../language/values/format.ts';
import { isJsonObject, isList, type JsonObject } from '../../language/values/json.ts';

/** A path at which a trace and the model differ, with the value of each. */
export interface TraceMismatch {
  readonly path: string;
  readonly trace: string;
  readonly model: string;
}

/** Finds the innermost paths at which two JSON values differ. */
export function findMismatches(trace: Json, model: Json, path: string): readonly TraceMismatch[] {
  if (stringifyJson(trace) === stringifyJson(model)) return [];
  if (isJsonObject(trace) && isJsonObject(model)) return compareObjects(trace, model, path);
  if (isList(trace) && isList(model) && trace.length === model.length)
    return trace.flatMap((item, index) =>
      findMismatches(item, model[index] ?? null, `${path}[${index}]`),
    );
  return [{ path, trace: formatJson(trace), model: formatJson(model) }];
}

/** The shortest list of mismatches, which belongs to the most similar value; undefined if there are no lists. */
export const fewestMismatches = (
  lists: readonly (readonly TraceMismatch[])[],
): readonly TraceMismatch[] | undefined => minBy(lists, ({ length }) => length);

function compareObjects(
  trace: JsonObject,
  model: JsonObject,
  path: string,
): readonly TraceMismatch[] {
  const names = Object.keys({ ...trace, ...model });
  return names.flatMap((name) => {
    const fieldPath = path === '' ? name : `${path}.${name}`;
    const [old, now] = [ownValue(trace, name), ownValue(model, name)];
    if (old !== undefined && now !== undefined) return findMismatches(old, now, fieldPath);
    return old === now
      ? []
      : [{ path: fieldPath, trace: formatOrMissing(old), model: formatOrMissing(now) }];
  });
}

const formatOrMissing = (json: Json | undefined): string =>
  json === undefined ? 'missing' : formatJson(json);
