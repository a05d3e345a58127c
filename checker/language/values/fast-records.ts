/** Speeds up the Immutable.js Record methods that models call most often. */

import { hash, is, Record } from 'immutable';

/** The methods of Immutable.js by which collections and records are compared. */
interface Comparable {
  equals(other: unknown): boolean;
  hashCode(): number;
}

/** The internals of an Immutable.js record. */
interface AnyRecord extends Comparable {
  readonly _keys: readonly string[];
  /** The indices of the fields in `_values`, which holds undefined for a default. */
  readonly _indices: Readonly<globalThis.Record<string, unknown>>;
  readonly _values: { get(index: number): unknown };
  readonly _defaultValues: Readonly<globalThis.Record<string, unknown>>;
  get(name: string, fallback?: unknown): unknown;
}

/**
 * Replaces `get`, `equals` and `hashCode` of all records with faster methods that have the same results. The originals create two lazy
 * sequences in each call. Only the command calls this, for the copy of Immutable.js in its own bundle: the library shares its copy with a
 * host, whose libraries must stay as they are.
 */
export function speedUpRecords(): void {
  const basePrototype: AnyRecord = Record.prototype;
  const { equals: originalEquals } = basePrototype;
  const { hashCode: hashOfSequence } = Record({})().toSeq();
  basePrototype.equals = function (this: AnyRecord, other: AnyRecord | null | undefined) {
    if (this === other) return true;
    // Records of two classes can be equal, too.
    if (this._keys !== other?._keys) return originalEquals.call(this, other);
    return this._keys.every((name) => is(this.get(name), other.get(name)));
  };
  basePrototype.get = function (this: AnyRecord, name, fallback) {
    const index = this._indices[name];
    if (typeof index !== 'number') return fallback;
    const value = this._values.get(index);
    return value === undefined ? this._defaultValues[name] : value;
  };
  basePrototype.hashCode = function (this: AnyRecord) {
    return hashOfSequence.call(new Entries(this));
  };
}

/** A minimal sequence of a record's fields, with just the members that Immutable.js reads to hash it. */
class Entries {
  readonly size: number;
  readonly #record: AnyRecord;

  constructor(record: AnyRecord) {
    this.size = record._keys.length;
    this.#record = record;
  }

  get '@@__IMMUTABLE_KEYED__@@'(): boolean {
    return true;
  }

  __iterate(visit: (item: unknown, name: string) => void): void {
    for (const name of this.#record._keys) visit(this.#record.get(name), name);
  }
}

/**
 * Creates `hashCode` for records that have these fields as own properties. Its results must be those of Immutable.js, because such a record
 * can equal an ordinary one. It is faster because it hashes the names only once, and creates no sequence or closure.
 */
export function recordHasher(names: readonly string[]) {
  const fields = names.map((name) => ({ name, salt: (hash(name) + 0x9e3779b9) | 0 }));
  return function (this: Readonly<globalThis.Record<string, unknown>>): number {
    let sum = 0;
    for (const { name, salt } of fields) {
      const item = hash(this[name]);
      sum = (sum + (item ^ (salt + (item << 6) + (item >> 2)))) | 0;
    }
    return murmurHash(sum, fields.length);
  };
}

const rotateLeft = (word: number, bits: number): number => (word << bits) | (word >>> (32 - bits));

/** MurmurHash3 of one word, reduced to a signed integer of 31 bits. */
function murmurHash(word: number, length: number): number {
  let mixed = Math.imul(rotateLeft(Math.imul(word, 0xcc9e2d51), 15), 0x1b873593);
  mixed = (Math.imul(rotateLeft(mixed, 13), 5) + 0xe6546b64) ^ length;
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  mixed ^= mixed >>> 16;
  return ((mixed >>> 1) & 0x40000000) | (mixed & 0xbfffffff);
}
