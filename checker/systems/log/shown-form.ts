/** Converts values of a model to the JSON that a log would contain, and matches them against logged values, for trace validation. */

import { Map as ImmutableMap, List, Record, Set } from 'immutable';
import { type Json, stringifyForm } from '../../language/values/canonical.ts';
import { ProcessId } from '../../language/values/process-id.ts';
import { isRising } from '../../language/values/rising.ts';

/** The names of processes in a log. */
export type Names = ReadonlyMap<ProcessId, string | number>;

/** A value of the model in its logged form: ids become their names in the log, sets are sorted, and undefined fields are omitted. */
export function shownForm(value: unknown, names: Names): Json {
  // It is neither a function nor a symbol, because a model that returned one would have been rejected.
  if (typeof value !== 'object' || value === null) return (value ?? null) as Json;
  if (value instanceof ProcessId) return names.get(value) ?? String(value);
  if (isRising(value)) return shownForm(value.toJSON(), names);
  const form = (one: unknown) => shownForm(one, names);
  if (Set.isSet(value)) return value.toArray().map(form).sort(byText);
  const items = itemsOf(value);
  if (items !== undefined) return items.map(form);
  const fields = ImmutableMap.isMap(value)
    ? value.toArray().map(([key, one]) => [wordOf(form(key)), one] as const)
    : Object.entries(Record.isRecord(value) ? value.toObject() : value);
  return Object.fromEntries(
    fields.flatMap(([name, one]) => (one === undefined ? [] : [[name, form(one)]])),
  );
}

const itemsOf = (value: object): readonly unknown[] | undefined =>
  Array.isArray(value) ? value : List.isList(value) ? value.toArray() : undefined;

const wordOf = (form: Json): string =>
  typeof form === 'object' ? stringifyForm(form) : String(form);

const byText = (one: Json, other: Json): number =>
  wordOf(one).localeCompare(wordOf(other), 'en', { numeric: true });

/** Whether a value of the model matches a logged value. Fields that are not logged match, and the order of a set does not matter. */
export function fits(shown: unknown, value: unknown, names: Names): boolean {
  if (shown === undefined) return true;
  if (typeof value !== 'object' || value === null) return shown === (value ?? null);
  if (value instanceof ProcessId || isRising(value)) return shown === shownForm(value, names);
  if (typeof shown !== 'object' || shown === null) return false;
  const items = Set.isSet(value) ? value.toArray() : itemsOf(value);
  if (items === undefined) {
    const fields = ImmutableMap.isMap(value) ? Object(shownForm(value, names)) : value;
    return Object.keys(shown).every((name) =>
      fits(Reflect.get(shown, name), Reflect.get(fields, name), names),
    );
  }
  if (!Array.isArray(shown) || shown.length !== items.length) return false;
  return Set.isSet(value)
    ? shown.every((one) => items.some((item) => fits(one, item, names)))
    : items.every((item, at) => fits(shown[at], item, names));
}

/** A key for the logged fields of a message, independent of their order. A null field counts as absent. */
export function keyOfFields(fields: object, names: Names): string {
  let text = '';
  for (const name of Object.keys(fields).sort()) {
    const form = shownForm(Reflect.get(fields, name), names);
    if (form !== null) text += `${name}=${wordOf(form)}\n`;
  }
  return text;
}
