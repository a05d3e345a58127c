/** Measures which parts of the state have the most values and which keep growing, so that a report can explain a state-space explosion. */

import { groupBy, minBy } from '../../language/collections.ts';
import { type Json, stringifyJson } from '../../language/values/canonical.ts';
import { decodeJson, isJsonObject } from '../../language/values/json.ts';
import type { ConnectionEnd } from '../semantics/connection-end.ts';
import type { MessageJson, StateJson } from '../semantics/transition.ts';

/** A part of the states of a search, such as a field, the members of a collection or the messages in flight. */
export interface StatePart {
  /** Such as `server.log`, `server.log[].term` for a field of its members, `vote messages in flight`, or `any message.term`. */
  readonly name: string;
  /** The number of distinct values. */
  readonly values: number;
  /** If the values were counted only in a sample, the number of its states. */
  readonly sample?: number;
  /** Its maximum value (for a collection, its size) in the first half of the sampled states, and in all of them. */
  readonly most: readonly [early: number, late: number];
  /** How often that maximum rose; 0 if it did so only at the start of the search, or if the number of processes limits it. */
  readonly rises: number;
  /** Set if that maximum has risen repeatedly, but the part is a timer, or a bound reads it. */
  readonly isBounded?: true;
  /** If these are messages that pile up, the periodic timer that sends them. */
  readonly timer?: string;
  readonly isCollection?: boolean;
  /** For the JSON report: if it is growing, its lowest positive values or sizes, in ascending order. */
  readonly lowest?: readonly number[];
  /** For the JSON report: what follows the name in an expression for its size, if it is always a number or a collection that can grow. */
  readonly accessor?: '' | '.size' | '.length' | undefined;
}

const MAX_LOWEST = 32;

/** What the fast engine has learnt about a model whose search has not finished. */
export interface StateProfile {
  readonly parts?: readonly StatePart[] | undefined;
  /** Whether a function has read the network, the faults or the time, none of which a covering search represents. */
  readonly readsEnvironment?: boolean | undefined;
}

/** The profile of a search that is still running. */
export interface RunningProfile extends StateProfile {
  readonly isNearlyDone: boolean;
}

/** The part that counts the notices that one process awaits about one peer. */
export const NOTICES = 'pending disconnect notices';

/** The part that counts the equal messages on one link. */
export const COPIES = 'copies of one message in flight';

/** The start of the names of the parts that are fields of messages in flight. */
export const MESSAGE = 'any message';

/** The end of the names of the parts that are the messages of one kind. */
export const IN_FLIGHT = ' messages in flight';

/** The end of the names of the parts that count the keys of an object. Such a part is listed only if it grows. */
export const KEYS = ' (number of keys)';

/** Whether a maximum has risen again and again. No finite search can show that it would rise forever. */
export const isGrowing = ({ rises }: StatePart): boolean => rises >= 3;

/** Whether nothing is known to limit a growing part. */
export const mayBeInfinite = (part: StatePart): boolean => isGrowing(part) && !part.isBounded;

/** Whether a part is a number of messages in flight. */
export const countsMessages = (name: string): boolean =>
  name === 'network' || name === COPIES || name.endsWith(IN_FLIGHT);

/**
 * The growing parts that may make a model infinite, the fastest first. The fields of messages mostly repeat what processes store, so they
 * come last. The number of messages is left out, because it cannot grow forever unless their fields or their copies do.
 */
export function growingParts(parts: readonly StatePart[] = []): readonly StatePart[] {
  const isProtocol = parts.some(({ name }) => name === COPIES);
  const rank = ({ name, rises }: StatePart) => (name.startsWith(MESSAGE) ? 0 : rises);
  return parts
    .filter(mayBeInfinite)
    .filter(({ name }) => !(isProtocol && name === 'network') && !name.endsWith(IN_FLIGHT))
    .sort((a, b) => rank(b) - rank(a));
}

/** Whether the messages of one kind take more values than any field. The whole network and the fields of messages do not compete. */
export function areMessagesLargest(parts: readonly StatePart[] = []): boolean {
  const rivals = parts.filter(({ name }) => name !== 'network' && !name.startsWith(MESSAGE));
  return minBy(rivals, ({ values }) => -values)?.name.endsWith(IN_FLIGHT) === true;
}

/**
 * Measures the parts of some states. All processes of one role count as one part.
 * @param states in the order in which a search found them
 * @param opening how many of them belong to the start of the search
 */
export function statePartsOf(
  states: readonly StateJson[],
  isProtocol = false,
  opening = 0,
): readonly StatePart[] {
  const measured = states.flatMap((state, index) =>
    Object.entries(state)
      .flatMap(([slot, json]) => {
        if (isProtocol && slot === 'network') return networkParts(json);
        if (isProtocol && slot === 'connectionEnds') return noticesPart(json);
        return flattenParts(slot.replace(/-\d+$/, ''), json);
      })
      .map((value) => ({ ...value, index })),
  );
  return [...groupBy(measured, ({ name }) => name)].flatMap(([name, all]) => {
    let { early, late, rises } = growthOf(all, states.length);
    const values = new Set(
      all.map(({ json }) => (typeof json === 'object' ? stringifyJson(json) : json)),
    ).size;
    if (all.some(({ size, index }) => size === late && index < opening)) rises = 0;
    const isCollection = all.some(({ json, size }) => size > 0 && typeof json === 'object');
    const accessor = commonAccessor(all);
    const part: StatePart = { name, values, most: [early, late], rises, isCollection, accessor };
    if (isGrowing(part)) return { ...part, lowest: lowestSizes(all) };
    return name.endsWith(KEYS) ? [] : part;
  });
}

interface MeasuredValue extends Pick<StatePart, 'name' | 'accessor'> {
  readonly json: Json;
  readonly size: number;
  readonly isLimited?: boolean;
}

const lowestSizes = (all: readonly MeasuredValue[]): readonly number[] =>
  [...new Set(all.map(({ size }) => size))]
    .filter((size) => size > 0)
    .sort((a, b) => a - b)
    .slice(0, MAX_LOWEST);

const commonAccessor = ([first, ...others]: readonly MeasuredValue[]) =>
  others.every(({ accessor }) => accessor === first?.accessor) ? first?.accessor : undefined;

function growthOf(all: readonly (MeasuredValue & { readonly index: number })[], states: number) {
  let [early, late, rises] = [0, 0, 0];
  for (const value of all) {
    if (value.size > late && value.index > 0 && !value.isLimited) rises++;
    late = Math.max(late, value.size);
    if (value.index < states / 2) early = late;
  }
  return { early, late, rises };
}

function noticesPart(json: Json): MeasuredValue {
  // This is the form that `jsonOfProtocolState` gives the ends of connections.
  const ends = json as readonly Pick<ConnectionEnd, 'isStale' | 'superseded'>[];
  const size = Math.max(0, ...ends.map(({ isStale, superseded }) => Number(isStale) + superseded));
  return { name: NOTICES, json: size, size };
}

function networkParts(json: Json): readonly MeasuredValue[] {
  // This is the form that `jsonOfProtocolState` gives the network.
  const all = json as readonly { readonly message: MessageJson }[];
  const byKind = groupBy(all, ({ message }) => message.kind + IN_FLIGHT);
  const copies = Math.max(
    0,
    ...Array.from(groupBy(all, stringifyJson).values(), ({ length }) => length),
  );
  return [
    { name: 'network', json, size: all.length },
    { name: COPIES, json: copies, size: copies },
    ...Array.from(byKind, ([name, json]) => ({ name, json, size: json.length })),
    ...all.flatMap(({ message }) => flattenParts(MESSAGE, message)),
  ];
}

function flattenParts(name: string, json: Json): readonly MeasuredValue[] {
  const shape = decodeJson(json);
  const collection = (elements: readonly Json[], key?: Json): readonly MeasuredValue[] => {
    // A set of processes, or a map from them, is no larger than the system.
    const isLimited = hasTag(key, '#id');
    const accessor = hasTag(json, '#array') ? '.length' : '.size';
    return [
      { name, json, size: elements.length, ...(isLimited ? { isLimited } : { accessor }) },
      ...elements.flatMap((element) => flattenParts(`${name}[]`, element)),
    ];
  };
  switch (shape.kind) {
    case 'scalar':
      return [
        typeof json === 'number'
          ? { name, json, size: json, accessor: '' }
          : { name, json, size: 0 },
      ];
    case 'list':
      return collection(shape.items);
    case 'set':
      return collection(shape.items, shape.items[0]);
    case 'map':
      return collection(
        shape.entries.map(([, value]) => value),
        shape.entries[0]?.[0],
      );
    case 'record': {
      const fields = Object.entries(shape.fields);
      const size = fields.length;
      return [
        // The keys of a message depend on its kind.
        { name: name + KEYS, json: size, size, isLimited: name === MESSAGE },
        // A field with # is added by the checker, such as `#down`. It wraps the state of the process.
        ...fields.flatMap(([field, value]) =>
          flattenParts(field.startsWith('#') ? name : `${name}.${field}`, value),
        ),
      ];
    }
  }
}

const hasTag = (json: Json | undefined, tag: string): boolean => isJsonObject(json) && tag in json;
