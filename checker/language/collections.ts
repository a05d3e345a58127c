/** General helpers for arrays, maps and plain objects that the standard library of Node.js 20 lacks. */

/** The integers from `start` up to, but not including, `end`. */
export const range = (start: number, end: number): number[] =>
  Array.from({ length: end - start }, (_, index) => start + index);

export const sumOf = <Item>(items: readonly Item[], measure: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + measure(item), 0);

/** Turns `[a, b, c, d]` into `[[a, b], [c, d]]`. */
export function pairsOf<Item>(items: readonly Item[]): [Item, Item][] {
  const pairs: [Item, Item][] = [];
  for (let index = 0; index < items.length; index += 2)
    pairs.push([items[index]!, items[index + 1]!]);
  return pairs;
}

/** The first item with the smallest measure. */
export const minBy = <Item>(
  items: readonly Item[],
  measure: (item: Item) => number,
): Item | undefined => items.toSorted((a, b) => measure(a) - measure(b))[0];

/** The value of a key in a Map or WeakMap. If there is none, creates one and stores it. */
export function getOrCreate<Key, Value>(
  map: { get(key: Key): Value | undefined; set(key: Key, value: Value): unknown },
  key: Key,
  create: () => NoInfer<Value>,
): Value {
  const existing = map.get(key);
  if (existing !== undefined) return existing;
  const value = create();
  map.set(key, value);
  return value;
}

/** Appends an item to the group with this key. */
export function addTo<Key, Item>(groups: Map<Key, Item[]>, key: Key, item: Item): void {
  getOrCreate(groups, key, () => []).push(item);
}

/** Groups items by a key. Both the groups and their items keep the original order. */
export function groupBy<Key, Item>(
  items: Iterable<Item>,
  keyOf: (item: Item) => Key,
): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) addTo(groups, keyOf(item), item);
  return groups;
}

/** Increases the count of a key, which starts at 0, and returns the new count. */
export function addCount<Key>(counts: Map<Key, number>, key: Key, amount = 1): number {
  const count = (counts.get(key) ?? 0) + amount;
  counts.set(key, count);
  return count;
}

type Dictionary<Value> = Readonly<Record<string, Value>>;

/** Looks up a name without finding inherited members, such as `constructor`. */
export const ownValue = <Value>(object: Dictionary<Value>, key: string): Value | undefined =>
  Object.hasOwn(object, key) ? object[key] : undefined;

export const fromKeys = <Key extends string, Value>(
  keys: readonly Key[],
  valueFor: (key: Key) => Value,
): Record<Key, Value> =>
  // `fromEntries` forgets the type of the keys.
  Object.fromEntries(keys.map((key) => [key, valueFor(key)])) as Record<Key, Value>;

export const mapValues = <Value, Result>(
  object: Dictionary<Value>,
  transform: (value: Value, key: string) => Result,
): Record<string, Result> =>
  Object.fromEntries(Object.entries(object).map(([key, value]) => [key, transform(value, key)]));

export const filterEntries = <Value>(
  object: Dictionary<Value>,
  isIncluded: (entry: [string, Value]) => boolean,
): Record<string, Value> => Object.fromEntries(Object.entries(object).filter(isIncluded));
