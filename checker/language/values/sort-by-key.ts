/** Sorting and deduplication by a string key, which give values a deterministic order. */

/** Sorts items by the code units of their keys. The sort is stable. */
export function sortedBy<Item>(
  keyOf: (item: Item) => string,
  items: readonly Item[],
): readonly Item[] {
  const entries = items.map((item) => ({ item, key: keyOf(item) }));
  entries.sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0));
  return entries.map(({ item }) => item);
}

/** Keeps the first item with each key, in the original order. */
export function uniqueBy<Item>(
  items: readonly Item[],
  keyOfItem: (item: Item) => string,
): readonly Item[] {
  const keys = new Set<string>();
  return items.filter((item) => keys.size < keys.add(keyOfItem(item)).size);
}

/** Orders strings for display, so that `server-2` comes before `server-10`. */
export const compareNaturally = (a: string, b: string): number =>
  a.localeCompare(b, 'en', { numeric: true });
