/** Infers the actors of a state-machine model, such as its threads, so that its traces can be drawn with lanes like those of a protocol. */

import { filterEntries } from '../../../language/collections.ts';
import type { Json } from '../../../language/values/canonical.ts';
import { typeOf } from '../../../language/values/describe-changes.ts';
import { formatJson } from '../../../language/values/format.ts';
import {
  decodeJson,
  isHiddenField,
  isJsonObject,
  type JsonObject,
} from '../../../language/values/json.ts';
import { compareNaturally } from '../../../language/values/sort-by-key.ts';
import type { StateJson, Transition } from '../../semantics/transition.ts';
import type { Trace } from '../trace.ts';

/** With more actors than this, no lanes are drawn, because they are probably data, such as the cells of a board. */
const MAX_LANES = 8;

/**
 * The elements of the collections that `forEach` declares actions for, as far as they act in a trace. An element counts as an actor if it
 * is an id, or if the state has a value for it: an entry of a Map, an object or a list, or a field of its name.
 */
export interface Actors {
  /** Includes actors that take no step in this trace, but have local state like the others. */
  readonly names: readonly string[];
  /** The fields that have an entry for each actor; the others are shared. */
  readonly fields: ReadonlySet<string>;
  /** The actors whose local state is a single record, of one class throughout the trace. */
  readonly records: ReadonlySet<string>;
}

const NO_ACTORS: Actors = { names: [], fields: new Set(), records: new Set() };

/** The actors of a state-machine model; none for a protocol. */
export function actorsOf({ processes, initial, steps }: Trace): Actors {
  if (processes.length > 0) return NO_ACTORS;
  const changes = [initial, ...steps.map(({ changed }) => changed)];
  const valuesOf = (field: string) =>
    changes.map((state) => state[field]).filter((json) => json !== undefined);
  const keys = Object.keys(initial).map((field) => ({ field, owners: keysOf(valuesOf(field)) }));
  const isActor = (json: Json) =>
    isId(json) ||
    keys.some(({ owners }) => owners.has(actorName(json))) ||
    Object.hasOwn(initial, actorName(json));
  const activeNames = steps.flatMap(({ transition }) => {
    const actor = candidatesOf(transition).find(isActor);
    return actor === undefined ? [] : [actorName(actor)];
  });
  const perActor = keys.filter(({ owners }) => activeNames.some((name) => owners.has(name)));
  const names = new Set([...activeNames, ...perActor.flatMap(({ owners }) => [...owners])]);
  if (names.size > MAX_LANES) return NO_ACTORS;
  const fields = new Set(perActor.map(({ field }) => field));
  const records = [...names].filter((name) =>
    isOneRecord(changes.flatMap((state) => entriesOfActor(state, name, fields))),
  );
  return { names: [...names].sort(compareNaturally), fields, records: new Set(records) };
}

/**
 * The keys of a field's values throughout a trace. A collection that changes its keys, their order or its type has none, so that its changes
 * are shown as a whole.
 */
function keysOf(jsons: readonly Json[]): ReadonlySet<string> {
  const layouts = jsons.map((json) => {
    const [type, keys] = [typeOf(json), [...entriesByName(json).keys()]];
    return JSON.stringify([type, type === 'OrderedMap' ? keys : keys.sort()]);
  });
  return new Set(new Set(layouts).size === 1 ? entriesByName(jsons[0]!).keys() : []);
}

type Entry = readonly [field: string, value: Json];

const isOneRecord = (entries: readonly Entry[]): boolean =>
  entries.every(([, json]) => decodeJson(json).kind === 'record') &&
  new Set(entries.map(([field, json]) => `${field} ${typeOf(json)}`)).size === 1;

/** The actor that takes a step; undefined if none does. */
export const actorIn = (transition: Transition, { names }: Actors): string | undefined =>
  candidatesOf(transition)
    .map(actorName)
    .find((name) => names.includes(name));

/** The local state of an actor. If that is a single record, returns the record's fields. */
export function actorFields(state: StateJson, actor: string, actors: Actors): JsonObject {
  const entries = entriesOfActor(state, actor, actors.fields);
  const shape = actors.records.has(actor) ? decodeJson(entries[0]?.[1] ?? null) : undefined;
  return shape?.kind === 'record' ? shape.fields : Object.fromEntries(entries);
}

/** An actor's entries in some fields, and the field that is named after it. */
function entriesOfActor(
  state: StateJson,
  actor: string,
  fields: Actors['fields'],
): readonly Entry[] {
  const entries = [...fields].flatMap((field) => {
    const value = entriesByName(state[field] ?? null).get(actor);
    return value === undefined ? [] : [[field, value] as const];
  });
  const whole = state[actor];
  return whole === undefined ? entries : [...entries, [actor, whole]];
}

/** The fields of a state that belong to no actor. */
export const sharedFields = (state: StateJson, { names, fields }: Actors): StateJson =>
  filterEntries(
    state,
    ([field]) => !fields.has(field) && !names.includes(field) && !isHiddenField(field),
  );

/** The values that may name the actor: the `forEach` element of an action, or else its entries, such as a thread and a lock. */
function candidatesOf(transition: Transition): readonly Json[] {
  if (transition.kind !== 'action') return [];
  const { member, choice } = transition;
  if (choice !== undefined) return [choice];
  return member === undefined ? [] : [member, ...entriesByName(member).values()];
}

/** The entries of a Map, an object or a list, by the names of their keys. */
export function entriesByName(json: Json): ReadonlyMap<string, Json> {
  const shape = decodeJson(json);
  switch (shape.kind) {
    case 'map':
      return new Map(shape.entries.map(([key, value]) => [actorName(key), value]));
    case 'record':
      return new Map(Object.entries(shape.fields));
    case 'list':
      return new Map(shape.items.map((value, index) => [String(index), value]));
    default:
      return new Map();
  }
}

/** The name of an actor, or of the key of its local state. */
export const actorName = (json: Json): string =>
  typeof json === 'string' ? json : formatJson(json);

const isId = (json: Json): boolean => isJsonObject(json) && '#id' in json;
