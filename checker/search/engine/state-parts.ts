/** Measures which parts of the state have the most values and which keep growing, so that a report can explain a state-space explosion. */

import { type Json, stringifyJson } from '../../language/values/canonical.ts';
import { decodeJson } from '../../language/values/json.ts';
import type { StateJson } from '../semantics/transition.ts';

/** A part of the states of a search, such as a field, the members of a collection or the messages in flight. */
export interface StatePart {
  /** Such as `server.log`, or `server.log[].term` for a field of its members. */
  readonly name: string;
  /** The number of distinct values. */
  readonly values: number;
  /** If the values were counted only in a sample, the number of its states. */
  readonly sample?: number;
  /** Its maximum value (for a collection, its size) in the first half of the sampled states, and in all of them. */
  readonly most: readonly [early: number, late: number];
}

/**
 * Measures the parts of some states. All processes of one role count as one part.
 * @param states in the order in which a search found them
 */
export function statePartsOf(states: readonly StateJson[]): readonly StatePart[] {
  const statistics = new Map<string, { distinct: Set<string>; maxima: [number, number] }>();
  for (const [index, state] of states.entries())
    for (const [slot, value] of Object.entries(state))
      for (const { name, json, size } of flattenParts(slot.replace(/-\d+$/, ''), value)) {
        const { distinct, maxima } = statistics.get(name) ?? {
          distinct: new Set(),
          maxima: [0, 0],
        };
        statistics.set(name, { distinct, maxima });
        distinct.add(stringifyJson(json));
        if (index < states.length / 2) maxima[0] = Math.max(maxima[0], size);
        maxima[1] = Math.max(maxima[1], size);
      }
  return [...statistics].map(([name, { distinct, maxima }]) => ({
    name,
    values: distinct.size,
    most: maxima,
  }));
}

interface MeasuredValue {
  readonly name: string;
  readonly json: Json;
  readonly size: number;
}

function flattenParts(name: string, json: Json): readonly MeasuredValue[] {
  const shape = decodeJson(json);
  const collection = (elements: readonly Json[]) => [
    { name, json, size: elements.length },
    // Messages in flight are only counted.
    ...(name === 'network'
      ? []
      : elements.flatMap((element) => flattenParts(`${name}[]`, element))),
  ];
  switch (shape.kind) {
    case 'scalar':
      return [{ name, json, size: typeof json === 'number' ? json : 0 }];
    case 'list':
    case 'set':
      return collection(shape.items);
    case 'map':
      return collection(shape.entries.map(([, value]) => value));
    case 'record':
      // A field with # is added by the checker, such as `#down`. It wraps the state of the process.
      return Object.entries(shape.fields).flatMap(([field, fieldValue]) =>
        flattenParts(field.startsWith('#') ? name : `${name}.${field}`, fieldValue),
      );
  }
}
