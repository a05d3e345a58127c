/** A growable array of 32-bit integers, which keeps the engine's large tables off the JavaScript heap. Growing it replaces `data`. */
export interface GrowingInts {
  data: Int32Array;
}

export const growingInts = (length: number): GrowingInts => ({ data: new Int32Array(length) });

/** Grows an array to at least `length` integers, padding it with zeros. */
export function ensureLength(ints: GrowingInts, length: number): void {
  if (length <= ints.data.length) return;
  const { data } = ints;
  ints.data = new Int32Array(Math.max(length, 2 * data.length));
  ints.data.set(data);
}

/** Returns a copy of twice the length, padded with zeros. */
export function enlarged(array: Int32Array): Int32Array {
  const larger = new Int32Array(2 * array.length);
  larger.set(array);
  return larger;
}
