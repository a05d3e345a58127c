/** Compares the JSON of a saved trace with the model's, so that a failed replay can say exactly where they differ. */

import { minBy } from '../../language/collections.ts';
import { type Json, stringifyForm } from '../../language/values/canonical.ts';
import { formatForm } from '../../language/values/format.ts';
import { isList, isObject, type JsonObject } from '../../language/values/shape.ts';

/** A path at which a trace and the model differ, with the value of each. */
export interface TraceMismatch {
  readonly path: string;
  readonly trace: string;
  readonly model: string;
}

/** Finds the innermost paths at which two JSON values differ. */
export function findMismatches(trace: Json, model: Json, path: string): readonly TraceMismatch[] {
  if (stringifyForm(trace) === stringifyForm(model)) return [];
  if (isObject(trace) && isObject(model)) return compareObjects(trace, model, path);
  if (isList(trace) && isList(model) && trace.length === model.length)
    return trace.flatMap((item, index) =>
      findMismatches(item, model[index] ?? null, `${path}[${index}]`),
    );
  return [{ path, trace: formatForm(trace), model: formatForm(model) }];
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
    const [old, now] = [trace[name], model[name]];
    if (old !== undefined && now !== undefined) return findMismatches(old, now, fieldPath);
    return old === now
      ? []
      : [{ path: fieldPath, trace: formatOrMissing(old), model: formatOrMissing(now) }];
  });
}

const formatOrMissing = (form: Json | undefined): string =>
  form === undefined ? 'missing' : formatForm(form);
