/** Converts values of a model to the JSON that a log would contain, and matches them against logged values, for trace validation. */

import { Map as ImmutableMap, List, Record, Set } from 'immutable';
import { type Json, stringifyJson } from '../../language/values/canonical.ts';
import { ProcessId } from '../../language/values/process-id.ts';
import { isRising } from '../../language/values/rising.ts';
import { compareNaturally } from '../../language/values/sort-by-key.ts';

/** The names of processes in a log. */
export type LogNames = ReadonlyMap<ProcessId, string | number>;

/** A value of the model as logged JSON: ids become their names in the log, sets are sorted, and undefined fields are omitted. */
export function toLogValue(value: unknown, names: LogNames): Json {
  // It is neither a function nor a symbol, because a model that returned one would have been rejected.
  if (typeof value !== 'object' || value === null) return (value ?? null) as Json;
  if (value instanceof ProcessId) return names.get(value) ?? String(value);
  if (isRising(value)) return toLogValue(value.toJSON(), names);
  const convert = (child: unknown) => toLogValue(child, names);
  if (Set.isSet(value)) return value.toArray().map(convert).sort(compareAsStrings);
  const items = itemsOf(value);
  if (items !== undefined) return items.map(convert);
  const fields = ImmutableMap.isMap(value)
    ? value.toArray().map(([key, child]) => [stringify(convert(key)), child] as const)
    : Object.entries(Record.isRecord(value) ? value.toObject() : value);
  return Object.fromEntries(
    fields.flatMap(([name, child]) => (child === undefined ? [] : [[name, convert(child)]])),
  );
}

const itemsOf = (value: object): readonly unknown[] | undefined =>
  Array.isArray(value) ? value : List.isList(value) ? value.toArray() : undefined;

const stringify = (json: Json): string =>
  typeof json === 'object' ? stringifyJson(json) : String(json);

const compareAsStrings = (a: Json, b: Json): number => compareNaturally(stringify(a), stringify(b));

/** Whether a value of the model matches a logged value. Fields that are not logged match, and the order of a set does not matter. */
export function matchesLogValue(logged: unknown, value: unknown, names: LogNames): boolean {
  if (logged === undefined) return true;
  if (typeof value !== 'object' || value === null) return logged === (value ?? null);
  if (value instanceof ProcessId || isRising(value)) return logged === toLogValue(value, names);
  if (typeof logged !== 'object' || logged === null) return false;
  const items = Set.isSet(value) ? value.toArray() : itemsOf(value);
  if (items === undefined) {
    const fields = ImmutableMap.isMap(value) ? Object(toLogValue(value, names)) : value;
    return Object.keys(logged).every((name) =>
      matchesLogValue(Reflect.get(logged, name), Reflect.get(fields, name), names),
    );
  }
  if (!Array.isArray(logged) || logged.length !== items.length) return false;
  return Set.isSet(value)
    ? logged.every((loggedItem) => items.some((item) => matchesLogValue(loggedItem, item, names)))
    : items.every((item, index) => matchesLogValue(logged[index], item, names));
}

/** A key for the logged fields of a message, independent of their order. A null field counts as absent. */
export function keyOfFields(fields: object, names: LogNames): string {
  let text = '';
  for (const name of Object.keys(fields).sort()) {
    const json = toLogValue(Reflect.get(fields, name), names);
    if (json !== null) text += `${name}=${stringify(json)}\n`;
  }
  return text;
}
