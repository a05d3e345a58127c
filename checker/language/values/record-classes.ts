/** Shows the class of a Record, which formatted values omit, where a change could not be understood without it. */

import { groupBy } from '../collections.ts';
import { isJsonObject, isList, type Json, type JsonObject } from './json.ts';

const CLASS_FIELD = '(class)';

/** The name of a Record's class; undefined for any other value. */
export const classOf = (json: Json): Json | undefined =>
  isJsonObject(json) ? json['#record'] : undefined;

/** A Record with its class as its first field. Any other value is returned as it is. */
export function withClassField(json: Json): Json {
  const name = classOf(json);
  return name !== undefined && isJsonObject(json) ? { [CLASS_FIELD]: name, ...json } : json;
}

/** Gives a class field to each Record, at any depth, whose fields are also those of another class or of a plain object among the values. */
export function withDistinctClasses(values: readonly Json[]): readonly Json[] {
  const lookalikes = groupBy(objectsIn(values), (object) =>
    JSON.stringify(
      Object.keys(object)
        .filter((name) => name !== '#record')
        .sort(),
    ),
  );
  const ambiguous = new Set<Json>(
    [...lookalikes.values()].filter((objects) => new Set(objects.map(classOf)).size > 1).flat(),
  );
  const mark = (json: Json): Json => {
    if (isList(json)) return json.map(mark);
    if (!isJsonObject(json)) return json;
    const marked = Object.fromEntries(
      Object.entries(json).map(([name, part]) => [name, mark(part)]),
    );
    return ambiguous.has(json) ? withClassField(marked) : marked;
  };
  return ambiguous.size === 0 ? values : values.map(mark);
}

function objectsIn(json: Json, found: JsonObject[] = []): readonly JsonObject[] {
  if (isJsonObject(json)) found.push(json);
  if (typeof json === 'object')
    for (const part of Object.values(json ?? {})) objectsIn(part, found);
  return found;
}
