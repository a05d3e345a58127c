/** Infers the actors of a state-machine model, such as its threads, so that its traces can be drawn with lanes like those of a protocol. */

import { filterEntries } from '../../language/collections.ts';
import type { Json } from '../../language/values/canonical.ts';
import { formatJson } from '../../language/values/format.ts';
import {
  decodeJson,
  isHiddenField,
  isObject,
  type JsonObject,
} from '../../language/values/json.ts';
import { compareNaturally } from '../../language/values/sort-by-key.ts';
import type { StateJson, Transition } from '../semantics/transition.ts';
import type { Trace } from './trace.ts';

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
}

const NO_ACTORS: Actors = { names: [], fields: new Set() };

/** The actors of a state-machine model; none for a protocol. */
export function actorsOf({ processes, initial, steps }: Trace): Actors {
  if (processes.length > 0) return NO_ACTORS;
  const keys = Object.keys(initial).map((field) => {
    const states = [initial, ...steps.map(({ changed }) => changed)];
    return { field, owners: keysOf(states.map((state) => state[field] ?? null)) };
  });
  const isActor = (json: Json) =>
    isId(json) ||
    keys.some(({ owners }) => owners.has(nameOf(json))) ||
    Object.hasOwn(initial, nameOf(json));
  const activeNames = steps.flatMap(({ transition }) => {
    const actor = candidatesOf(transition).find(isActor);
    return actor === undefined ? [] : [nameOf(actor)];
  });
  const perActor = keys.filter(({ owners }) => activeNames.some((name) => owners.has(name)));
  const names = new Set([...activeNames, ...perActor.flatMap(({ owners }) => [...owners])]);
  if (names.size > MAX_LANES) return NO_ACTORS;
  const fields = new Set(perActor.map(({ field }) => field));
  return { names: [...names].sort(compareNaturally), fields };
}

/**
 * The keys of a field's values throughout a trace, where null means unchanged. A collection that gains or loses keys has none, so that its
 * changes are shown with their keys.
 */
function keysOf(jsons: readonly Json[]): ReadonlySet<string> {
  const all = jsons.flatMap((json) => (json === null ? [] : [[...entriesByName(json).keys()]]));
  const keys = new Set(all.flat());
  return all.every(({ length }) => length === keys.size) ? keys : new Set();
}

/** The actor that takes a step; undefined if none does. */
export const actorIn = (transition: Transition, { names }: Actors): string | undefined =>
  candidatesOf(transition)
    .map(nameOf)
    .find((name) => names.includes(name));

/** The local state of an actor. If that is a single object, returns the object's fields. */
export function actorFields(state: StateJson, actor: string, { fields }: Actors): JsonObject {
  const entries = [...fields].flatMap((field) => {
    const value = entriesByName(state[field] ?? null).get(actor);
    return value === undefined ? [] : [[field, value] as const];
  });
  const whole = state[actor];
  if (whole !== undefined) entries.push([actor, whole]);
  const isSingle = fields.size + (whole === undefined ? 0 : 1) === 1;
  const shape = isSingle && entries[0] !== undefined ? decodeJson(entries[0][1]) : undefined;
  return shape?.kind === 'record' ? shape.fields : Object.fromEntries(entries);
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
      return new Map(shape.entries.map(([key, value]) => [nameOf(key), value]));
    case 'record':
      return new Map(Object.entries(shape.fields));
    case 'list':
      return new Map(shape.items.map((value, index) => [String(index), value]));
    default:
      return new Map();
  }
}

/** The name of an actor, or of the key of its local state. */
export const nameOf = (json: Json): string => (typeof json === 'string' ? json : formatJson(json));

const isId = (json: Json): boolean => isObject(json) && '#id' in json;
