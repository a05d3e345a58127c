/** Sorting and deduplication by a string key, which give values a deterministic order. */

/** Sorts items by the code units of their keys. The sort is stable. */
export function sortedBy<Item>(
  rank: (item: Item) => string,
  items: readonly Item[],
): readonly Item[] {
  const ranked = items.map((item) => ({ item, key: rank(item) }));
  ranked.sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0));
  return ranked.map(({ item }) => item);
}

/** Keeps the first item with each key, in the original order. */
export function uniqueBy<Item>(
  items: readonly Item[],
  keyOfItem: (item: Item) => string,
): readonly Item[] {
  const seen = new Set<string>();
  return items.filter((item) => seen.size < seen.add(keyOfItem(item)).size);
}
