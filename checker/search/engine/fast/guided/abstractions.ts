/**
 * Computes coarse hashes of each part of a state (a process, a shared field or the history variable). A guided search counts these to tell
 * whether a state is of a new kind or resembles many that it has expanded.
 */

import { getOrCreate } from '../../../../language/collections.ts';
import type { Json } from '../../../../language/values/canonical.ts';
import { hashOfString, mix } from './hash.ts';
import type { GuidedPart } from './state-parts.ts';

/** The value of one field of a part. */
interface FieldValue {
  /** The number of the column, which is this field in all parts of a role. */
  readonly column: number;
  readonly content: number;
  readonly json: Json;
}

/**
 * Hashes of a part's value that omit detail, so that similar values get equal hashes. They ignore the order within collections, and of a
 * process id they keep only whether it is the part's own.
 */
export interface Abstraction {
  readonly content: number;
  /**
   * Unlike `content`, this also omits numbers, except for whether they are positive. Strings, flags and the sizes of collections remain.
   */
  readonly coarseHash: number;
  readonly fields: readonly FieldValue[];
}

/** Computes the abstraction of each value once. */
export class Abstractions {
  readonly all: Abstraction[] = [];
  readonly #parts: readonly GuidedPart[];
  readonly #columns = new Map<string, number>();
  /** For each part, the index in `all` by the key of its value. */
  readonly #indices: readonly Map<number, number>[];
  /** By content. Most fields have few values, so sharing them saves memory. */
  readonly #fields = new Map<number, FieldValue>();

  constructor(parts: readonly GuidedPart[]) {
    this.#parts = parts;
    this.#indices = parts.map(() => new Map());
  }

  /** The index in `all` of the abstraction of one part of a state. */
  indexOf(state: Int32Array, index: number): number {
    const part = this.#parts[index]!;
    const key = part.keyIn(state);
    const cached = this.#indices[index]!.get(key);
    if (cached !== undefined) return cached;
    this.#indices[index]!.set(key, this.all.length);
    return this.all.push(this.#abstractionOf(part, state)) - 1;
  }

  #abstractionOf(part: GuidedPart, state: Int32Array): Abstraction {
    let [content, coarseHash] = [0, 0];
    const fields = part.fieldsIn(state).map(([name, json]) => {
      const column = getOrCreate(this.#columns, `${part.role}.${name}`, () => this.#columns.size);
      content += mix(hashOf(json, hashNumber, part.id), column);
      coarseHash += mix(hashOf(json, isPositive, part.id), column);
      return this.#fieldValue(column, json);
    });
    return { content: mix(content, 0), coarseHash: mix(coarseHash, 0), fields };
  }

  #fieldValue(column: number, json: Json): FieldValue {
    const content = mix(hashOf(json, hashNumber), column);
    const cached = this.#fields.get(content);
    if (cached?.column === column) return cached;
    const value = { column, content, json };
    this.#fields.set(content, value);
    return value;
  }
}

/** A hash of some values in which each number is replaced by its rank among all their numbers. Terms 1, 1 and 3 equal terms 2, 2 and 4. */
export function orderPatternOf(jsons: readonly Json[]): number {
  const numbers = new Set<number>();
  hashOf(jsons, (number) => numbers.add(number).size);
  const ranks = new Map([...numbers].sort((a, b) => a - b).map((number, rank) => [number, rank]));
  return hashOf(jsons, (number) => hashNumber(ranks.get(number)!));
}

const hashNumber = (number: number): number => mix(number, 0);
const isPositive = (number: number): number => Number(number > 0);

const OTHER_ID = 2;
const OWN_ID = 7;

function hashOf(json: Json, ofNumber: (number: number) => number, ownId?: string): number {
  if (typeof json === 'number') return ofNumber(json);
  if (typeof json !== 'object' || json === null) return hashOfString(String(json));
  if ('#id' in json) return json['#id'] === ownId ? OWN_ID : OTHER_ID;
  let sum = 3;
  if (Array.isArray(json)) for (const item of json) sum += mix(hashOf(item, ofNumber, ownId), 0);
  else
    for (const [name, item] of Object.entries(json))
      sum += mix(hashOf(item, ofNumber, ownId), hashOfString(name));
  return sum | 0;
}
