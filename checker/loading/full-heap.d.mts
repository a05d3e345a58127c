/** The types of `full-heap.mjs`. */

export function describeFullHeap(
  error: unknown,
  limits: { readonly maxYoungGenerationSizeMb?: number | undefined },
): string | undefined;
