const sums = new Map<number, number>();

/** A helper in another module, whose cache key lacks `b`. */
export function cachedSum(a: number, b: number): number {
  if (!sums.has(a)) sums.set(a, a + b);
  return sums.get(a) ?? 0;
}
