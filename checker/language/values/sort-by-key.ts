/** Sorts items by a text. The sort is stable. */
export function sortedBy<Item>(
  rank: (item: Item) => string,
  items: readonly Item[],
): readonly Item[] {
  const ranked = items.map((item) => ({ item, text: rank(item) }));
  ranked.sort((a, b) => (a.text < b.text ? -1 : a.text > b.text ? 1 : 0));
  return ranked.map(({ item }) => item);
}

/** The first of all items with the same text, in their order. */
export function uniqueBy<Item>(
  items: readonly Item[],
  textOfItem: (item: Item) => string,
): readonly Item[] {
  const seen = new Set<string>();
  return items.filter((item) => seen.size < seen.add(textOfItem(item)).size);
}
