/** Converts values of a model to the JSON that a log would contain, for trace validation. */

import { isCollection, isIndexed, isKeyed, Record } from 'immutable';
import { parseExactNumber } from '../../language/exact-json.ts';
import { type Json, stringifyJson } from '../../language/values/canonical.ts';
import { isDate, isNativeMap, isNativeSet } from '../../language/values/native-types.ts';
import { ProcessId } from '../../language/values/process-id.ts';
import { isRising } from '../../language/values/rising.ts';
import { compareNaturally } from '../../language/values/sort-by-key.ts';

/** The names of processes in a log. */
export type LogNames = ReadonlyMap<ProcessId, string | number>;

/** The children of an object. Those of a map have their keys as a log has them. */
export type LogParts =
  | { readonly kind: 'list' | 'set'; readonly items: readonly unknown[] }
  | { readonly kind: 'map' | 'object'; readonly fields: object };

export function partsOf(value: object, names: LogNames): LogParts {
  if (Object.getPrototypeOf(value) === Object.prototype) return { kind: 'object', fields: value };
  if (Array.isArray(value)) return { kind: 'list', items: value };
  if (Record.isRecord(value)) return { kind: 'object', fields: value };
  if (isKeyed(value) || isNativeMap(value)) {
    const entries = Array.from(value, ([key, item]) => [stringify(toLogValue(key, names)), item]);
    return { kind: 'map', fields: Object.fromEntries(entries) };
  }
  if (isCollection(value) || isNativeSet(value))
    return { kind: isIndexed(value) ? 'list' : 'set', items: Array.from(value) };
  return { kind: 'object', fields: value };
}

/** The fields of an object or a map. */
export const entriesOf = (fields: object): readonly (readonly [string, unknown])[] =>
  Object.entries(Record.isRecord(fields) ? fields.toObject() : fields);

/** A value of the model as logged JSON: ids become their names in the log, sets are sorted, and undefined fields are omitted. */
export function toLogValue(value: unknown, names: LogNames): Json {
  if (typeof value === 'bigint') return parseExactNumber(String(value));
  // It is neither a function nor a symbol, because a model that returned one would have been rejected.
  if (typeof value !== 'object' || value === null) return (value ?? null) as Json;
  if (value instanceof ProcessId) return names.get(value) ?? String(value);
  if (isRising(value) || isDate(value)) return toLogValue(value.toJSON(), names);
  const convert = (child: unknown) => toLogValue(child, names);
  const parts = partsOf(value, names);
  if ('items' in parts)
    return parts.kind === 'set'
      ? parts.items.map(convert).sort(compareAsStrings)
      : parts.items.map(convert);
  return Object.fromEntries(
    entriesOf(parts.fields).flatMap(([name, child]) =>
      child === undefined ? [] : [[name, convert(child)]],
    ),
  );
}

export const stringify = (json: Json): string =>
  typeof json === 'object' ? stringifyJson(json) : String(json);

const compareAsStrings = (a: Json, b: Json): number => compareNaturally(stringify(a), stringify(b));

/** A key for the logged fields of a message, independent of their order. A null field counts as absent. */
export function keyOfFields(fields: object, names: LogNames): string {
  let text = '';
  for (const name of Object.keys(fields).sort()) {
    const json = toLogValue(Reflect.get(fields, name), names);
    if (json !== null) text += `${name}=${stringify(json)}\n`;
  }
  return text;
}
