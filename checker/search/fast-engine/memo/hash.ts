/** Short hashes, for uses in which a collision costs only time, such as the features of a guided search. */

/** A 30-bit hash of two integers, which V8 stores without boxing. */
export function mix(a: number, b: number): number {
  const sum = Math.imul(a ^ (a >>> 15), 0x2c1b3c6d) + Math.imul(b + 1, 0x9e3779b1);
  const hash = Math.imul(sum ^ (sum >>> 13), 0x85ebca6b);
  return (hash ^ (hash >>> 16)) & (2 ** 30 - 1);
}

export function hashOfString(text: string): number {
  let hash = 4;
  for (let index = 0; index < text.length; index++) hash = mix(hash, text.charCodeAt(index));
  return hash;
}

/** Masks a hash to an index of a table. A collision affects only the order of the search. */
export const TABLE_MASK = 2 ** 22 - 1;
