/** An array of integers that grows by being replaced. */
export interface GrowingInts {
  data: Int32Array;
}

/** So many zeros. */
export const growingInts = (length: number): GrowingInts => ({ data: new Int32Array(length) });

/** Grows an array to at least `length` integers; new ones are zero. */
export function widen(ints: GrowingInts, length: number): void {
  if (length <= ints.data.length) return;
  const { data } = ints;
  ints.data = new Int32Array(Math.max(length, 2 * data.length));
  ints.data.set(data);
}

/** The same integers in an array twice as long, the rest zero. */
export function enlarged(array: Int32Array): Int32Array {
  const larger = new Int32Array(2 * array.length);
  larger.set(array);
  return larger;
}
