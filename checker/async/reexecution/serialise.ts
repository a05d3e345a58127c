/** Converts live fakes and the contents of real servers to canonical JSON, for traces and for comparing the outcomes of executions. */

import { fromKeys, getOrCreate } from '../../language/collections.ts';
import { isObject } from '../../language/validators.ts';
import { canonicalJson, type Json } from '../../language/values/canonical.ts';
import { detailsOf } from '../servers/server-data.ts';
import { messageOf } from '../tasks/status.ts';
import { formatValue } from '../tasks/values/format-value.ts';
import { dataOf } from '../tasks/values/snapshot.ts';

/** The data of a value that the code owns. Live values may be anything, so one that cannot be shown is only named. */
export function dataOrName(value: unknown, classes?: Set<object>): unknown {
  try {
    return dataOf(value, 'a value', false, classes);
  } catch {
    return `[${Object(value).constructor?.name ?? 'object'}]`;
  }
}

/** Returns `previous`, an earlier result of `dataOrName`, if the value still equals it. That is much faster than another copy. */
export function updatedData(value: unknown, previous: unknown, classes: Set<object>): unknown {
  try {
    if (equalsCopy(value, previous)) return previous;
  } catch {
    // A getter has thrown, which the copy handles.
  }
  return dataOrName(value, classes);
}

/** Only plain data can equal its copy. */
function equalsCopy(value: unknown, copy: unknown): boolean {
  if (!isObject(value) || !isObject(copy)) return Object.is(value, copy);
  const prototype = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== Array.prototype) return false;
  const [names, copied] = [Object.keys(value), Object.keys(copy)];
  const isEqual = (name: string) => equalsCopy(Reflect.get(value, name), Reflect.get(copy, name));
  return (
    Object.getPrototypeOf(copy) === prototype &&
    names.length === copied.length &&
    (!Array.isArray(value) || isEqual('length')) &&
    names.every((name, index) => name === copied[index] && isEqual(name))
  );
}

export const valueText = (value: unknown): string => {
  if (typeof value === 'function') return 'a function';
  if (value instanceof Error) return `${value.name}(${formatValue(messageOf(value))})`;
  return formatValue(dataOrName(value));
};

/** A live fake in a trace. */
export const serialiseLiveValue = (value: unknown): Json =>
  canonicalJson(dataOrName(value) ?? null);

/**
 * The tables or keys of a server in a trace, with their exact values. Rows have no order, so a table is a set, and a trace shows the rows
 * that come and go.
 */
export function serialiseServer(data: unknown, previous?: Json): Json {
  const { exact = {} } = detailsOf(data);
  const entries = Object.entries(Object.getOwnPropertyDescriptors(data)).flatMap(
    ([name, descriptor]) => {
      const value: unknown = Object.hasOwn(exact, name) ? exact[name] : descriptor.value;
      // A locked table has no value, and keeps the rows that it last had.
      const json: Json | undefined =
        value === undefined ? Object(previous)[name] : serialiseEntry(value);
      return json === undefined ? [] : [[name, json] as const];
    },
  );
  return Object.fromEntries(entries);
}

/**
 * Adds the expiry and type of Redis keys, which traces omit. `#` tags are no part of a path, so whatever ignores a key ignores this too.
 */
export function withKeyMetadata(json: Json, data: unknown): Json {
  const { keys } = detailsOf(data);
  if (keys === undefined) return json;
  const expiring = [...keys.keys()].filter((key) => keys.get(key)?.expires);
  const sets = [...keys.keys()].filter((key) => keys.get(key)?.type === 'set');
  return {
    ...Object(json),
    ...fromKeys(sets, (key) => ({ '#set': Object(json)[key]['#array'] })),
    '#expiry': fromKeys(expiring, () => 'a time to live'),
  };
}

/** A table that has not changed has the same array of rows as before, and so gets the same JSON object. */
const serialisedTables = new WeakMap<object, Json>();

const serialiseEntry = (value: unknown): Json =>
  Array.isArray(value) && value.every((row) => typeof row === 'object')
    ? getOrCreate(serialisedTables, value, () => ({ '#set': value.map(canonicalJson) }))
    : canonicalJson(value);
