/**
 * Hashes a value under every permutation of the symmetric process ids at once. Symmetry reduction uses these hashes to recognise an orbit
 * cheaply, without building the permuted values.
 */

import type { Json } from '../../../../language/values/canonical.ts';
import { canonicalKey } from '../../../../language/values/canonical-key.ts';
import { isList } from '../../../../language/values/json.ts';
import type { Permutations } from './permutations.ts';

/** A 128-bit hash consists of four 32-bit words, each with its own seed. */
export const WORDS = 4;

/** The finaliser of MurmurHash3. */
function mix(bits: number): number {
  let hash = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}

export class ImageHashes {
  /** The number of permutations, whose ids are consecutive. */
  readonly group: number;
  readonly #permutations: Permutations;
  readonly #byToken = new Map<string, Int32Array>();

  constructor(permutations: Permutations) {
    this.#permutations = permutations;
    this.group = permutations.internAll().length;
  }

  /** The hashes of the images of a sequence of values, indexed by word and then by permutation. */
  hashesOf(...values: readonly unknown[]): Int32Array {
    return this.#ofJson(values.map((value): Json => JSON.parse(canonicalKey(value))));
  }

  /** The number of integers that are cached. */
  get size(): number {
    return this.#byToken.size * WORDS * this.group;
  }

  clear(): void {
    this.#byToken.clear();
  }

  #ofJson(json: Json, isUnordered = false): Int32Array {
    if (typeof json !== 'object' || json === null) return this.#ofToken(JSON.stringify(json));
    if (isList(json)) {
      const items = json.map((item) => this.#ofJson(item));
      return this.#combined('[', items, isUnordered);
    }
    const id = json['#id'];
    if (typeof id === 'string')
      return this.#ofToken(`<${id}`, this.#permutations.domain.numberOf(id));
    const names = Object.keys(json);
    const fields = names.map((name) =>
      this.#ofJson(json[name]!, name === '#map' || name === '#set'),
    );
    return this.#combined(`{${JSON.stringify(names)}`, fields, false);
  }

  #combined(tag: string, children: readonly Int32Array[], isUnordered: boolean): Int32Array {
    const hashes = this.#ofToken(tag).slice();
    for (const child of children) {
      if (isUnordered)
        for (let index = 0; index < hashes.length; index++)
          hashes[index] = hashes[index]! + mix(child[index]!);
      else
        for (let index = 0; index < hashes.length; index++)
          hashes[index] = mix(hashes[index]!) + child[index]!;
    }
    for (let index = 0; index < hashes.length; index++) hashes[index] = mix(hashes[index]!);
    return hashes;
  }

  /** @param idIndex the index of the symmetric id that the token names, if any */
  #ofToken(token: string, idIndex?: number): Int32Array {
    const cached = this.#byToken.get(token);
    if (cached !== undefined) return cached;
    const { group } = this;
    const hashes = new Int32Array(WORDS * group);
    for (let word = 0; word < WORDS; word++) {
      let hash = mix(0x9e3779b9 + word);
      if (idIndex === undefined) {
        for (let index = 0; index < token.length; index++)
          hash = mix(hash + token.charCodeAt(index));
        hashes.fill(hash, word * group, (word + 1) * group);
      } else
        for (let permutation = 0; permutation < group; permutation++)
          hashes[word * group + permutation] = mix(
            mix(~hash) + this.#permutations.to(permutation, idIndex),
          );
    }
    this.#byToken.set(token, hashes);
    return hashes;
  }
}
