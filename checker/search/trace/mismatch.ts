/** Compares the JSON of a saved trace with the model's, so that a failed replay can say exactly where they differ. */

import { type Json, stringifyForm } from '../../language/values/canonical.ts';
import { formatForm } from '../../language/values/format.ts';
import { isList, isObject, type JsonObject } from '../../language/values/shape.ts';

/** A path at which a trace and the model differ, with the value of each. */
export interface Mismatch {
  readonly place: string;
  readonly trace: string;
  readonly model: string;
}

/** Finds the innermost paths at which two JSON values differ. */
export function mismatches(trace: Json, model: Json, place: string): readonly Mismatch[] {
  if (stringifyForm(trace) === stringifyForm(model)) return [];
  if (isObject(trace) && isObject(model)) return inObjects(trace, model, place);
  if (isList(trace) && isList(model) && trace.length === model.length)
    return trace.flatMap((item, index) =>
      mismatches(item, model[index] ?? null, `${place}[${index}]`),
    );
  return [{ place, trace: formatForm(trace), model: formatForm(model) }];
}

/** The shortest list of mismatches, which belongs to the most similar value; undefined if there are no lists. */
export const fewest = (all: readonly (readonly Mismatch[])[]): readonly Mismatch[] | undefined =>
  all.toSorted((one, other) => one.length - other.length)[0];

function inObjects(trace: JsonObject, model: JsonObject, place: string): readonly Mismatch[] {
  const names = Object.keys({ ...trace, ...model });
  return names.flatMap((name) => {
    const at = place === '' ? name : `${place}.${name}`;
    const [old, now] = [trace[name], model[name]];
    if (old !== undefined && now !== undefined) return mismatches(old, now, at);
    return old === now ? [] : [{ place: at, trace: textOrMissing(old), model: textOrMissing(now) }];
  });
}

const textOrMissing = (form: Json | undefined): string =>
  form === undefined ? 'missing' : formatForm(form);
