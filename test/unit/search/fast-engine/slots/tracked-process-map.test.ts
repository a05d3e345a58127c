import { is, isCollection, List, Map, Set } from 'immutable';
import { expect, test } from 'vitest';
import { ProcessId } from '../../../../../checker/language/values/process-id.ts';
import { Interner } from '../../../../../checker/search/fast-engine/memo/interner.ts';
import { trackedField } from '../../../../../checker/search/fast-engine/slots/tracked-collection.ts';
import {
  hiddenContents,
  isProxy,
} from '../../../../../checker/search/reflection/hidden-contents.ts';

type Votes = Map<unknown, number>;

const [p, q, r] = ProcessId.forRole('voter', 3) as [ProcessId, ProcessId, ProcessId];
const [stranger] = ProcessId.forRole('stranger', 1);
const real: Votes = Map([
  [p, 0],
  [q, 1],
  [r, 2],
]);

/** The same map, as a function of a model sees it: each key is a slot, and read when it is needed. */
function tracked(reads: number[] = []): Votes {
  const values = new Interner();
  const ids = [0, 1, 2].map((vote) => values.idOf(vote));
  const read = (slot: number) => {
    reads.push(slot);
    return ids[slot] ?? -1;
  };
  return trackedField(
    {
      name: 'votes',
      slot: 0,
      keys: [p, q, r],
      order: [p, q, r],
      split: undefined,
      decoded: new globalThis.Map(),
      values,
    },
    {
      read,
      peek: read,
      field: () => undefined,
      recordSplit: () => undefined,
      objectOf: <Value>(_name: string, _first: number, _count: number, make: () => Value) => make(),
    },
  ) as Votes;
}

/** The changes that a model may make to the map before it calls a method. */
const CHANGES: Readonly<Record<string, (votes: Votes) => Votes>> = {
  'as it was': (votes) => votes,
  'a key set': (votes) => votes.set(q, 7),
  'a new key set': (votes) => votes.set(stranger, 7),
  'a new key updated': (votes) => votes.update(stranger, 1, (vote) => vote + 1),
  'a key, then a new one set': (votes) => votes.set(p, 4).set(stranger, 8),
  'a key set to undefined': (votes) => votes.set(p, undefined as never),
};

const isBig = (vote: number): boolean => vote > 1;
const isSmall = (vote: number): boolean => vote < 1;
const half = (vote: number): number => vote % 2;
const sum = (one: number, other: number): number => one + other;

/** Sample calls of each method of a Map. */
const CALLS: Readonly<Record<string, readonly ((votes: Votes) => unknown)[]>> = {
  asImmutable: [(votes) => votes.asImmutable()],
  asMutable: [(votes) => votes.asMutable().set(q, 3).asImmutable()],
  butLast: [(votes) => votes.butLast()],
  clear: [(votes) => votes.clear()],
  concat: [(votes) => votes.concat(Map([[stranger, 1]]))],
  contains: [(votes) => votes.contains(1)],
  count: [(votes) => votes.count(), (votes) => votes.count(isBig)],
  countBy: [(votes) => votes.countBy(half)],
  delete: [(votes) => votes.delete(p), (votes) => votes.delete(stranger)],
  deleteAll: [(votes) => votes.deleteAll([p, stranger])],
  deleteIn: [(votes) => votes.deleteIn([p])],
  entries: [(votes) => [...votes.entries()]],
  entrySeq: [(votes) => votes.entrySeq().toArray()],
  equals: [
    (votes) => votes.equals(real),
    (votes) => real.equals(votes),
    (votes) => is(votes, real),
    (votes) => List([votes]).includes(real),
    (votes) => Set([votes, real]).size,
  ],
  every: [
    (votes) => votes.every((vote) => vote < 7),
    (votes) => votes.every((_, voter) => voter !== stranger),
    (votes) => votes.every((_, __, all) => all.count() === votes.size),
    (votes) =>
      votes.every(function (this: number, vote) {
        return vote < this;
      }, 2),
  ],
  filter: [(votes) => votes.filter(isBig)],
  filterNot: [(votes) => votes.filterNot(isBig)],
  find: [(votes) => votes.find(isBig)],
  findEntry: [(votes) => votes.findEntry(isBig)],
  findKey: [(votes) => votes.findKey(isBig)],
  findLast: [(votes) => votes.findLast(isBig)],
  findLastEntry: [(votes) => votes.findLastEntry(isBig)],
  findLastKey: [(votes) => votes.findLastKey(isBig)],
  first: [(votes) => votes.first()],
  flatMap: [(votes) => votes.flatMap((vote, voter) => [[voter, vote + 1]])],
  flatten: [(votes) => votes.flatten()],
  flip: [(votes) => votes.flip()],
  forEach: [
    (votes) => {
      const seen: unknown[] = [];
      const count = votes.forEach((vote, voter) => {
        seen.push([voter, vote]);
      });
      return [count, seen];
    },
    (votes) => votes.forEach(isSmall),
  ],
  get: [
    (votes) => votes.get(p),
    (votes) => votes.get(p, 'none'),
    (votes) => votes.get(stranger),
    (votes) => votes.get(stranger, 'none'),
  ],
  getIn: [(votes) => votes.getIn([p]), (votes) => votes.getIn([stranger], 'none')],
  groupBy: [(votes) => votes.groupBy(half)],
  has: [(votes) => votes.has(p), (votes) => votes.has(stranger)],
  hasIn: [(votes) => votes.hasIn([stranger])],
  hashCode: [(votes) => votes.hashCode()],
  includes: [(votes) => votes.includes(7), (votes) => votes.includes(undefined as never)],
  isEmpty: [(votes) => votes.isEmpty()],
  isSubset: [(votes) => votes.isSubset(real as never)],
  isSuperset: [(votes) => votes.isSuperset(real as never)],
  join: [(votes) => votes.join()],
  keyOf: [(votes) => votes.keyOf(2)],
  keySeq: [(votes) => votes.keySeq().toArray()],
  keys: [(votes) => [...votes.keys()]],
  last: [(votes) => votes.last()],
  lastKeyOf: [(votes) => votes.lastKeyOf(2)],
  map: [
    (votes) => votes.map((vote) => vote * 2),
    (votes) => votes.map((vote) => (vote === 2 ? 3 : vote)),
  ],
  mapEntries: [(votes) => votes.mapEntries(([voter, vote]) => [vote, voter])],
  mapKeys: [(votes) => votes.mapKeys(String)],
  max: [(votes) => votes.max()],
  maxBy: [(votes) => votes.maxBy((vote) => -vote)],
  merge: [
    (votes) => votes.merge(Map([[stranger, 1]])),
    (votes) => real.merge(votes),
    (votes) => Map().merge(votes),
  ],
  mergeDeep: [(votes) => votes.mergeDeep(Map([[p, 9]]))],
  mergeDeepIn: [(votes) => votes.mergeDeepIn([p], Map())],
  mergeDeepWith: [(votes) => votes.mergeDeepWith(() => 5, Map([[p, 9]]))],
  mergeIn: [(votes) => votes.mergeIn([stranger], Map([[p, 1]]))],
  mergeWith: [(votes) => votes.mergeWith(sum, real)],
  min: [(votes) => votes.min()],
  minBy: [(votes) => votes.minBy((vote) => -vote)],
  partition: [(votes) => votes.partition(isBig)],
  reduce: [(votes) => votes.reduce(sum), (votes) => votes.reduce(sum, 5)],
  reduceRight: [(votes) => votes.reduceRight(sum)],
  remove: [(votes) => votes.remove(p)],
  removeAll: [(votes) => votes.removeAll([p])],
  removeIn: [(votes) => votes.removeIn([p])],
  rest: [(votes) => votes.rest()],
  reverse: [(votes) => votes.reverse().toArray()],
  set: [(votes) => votes.set(p, 5), (votes) => votes.set(stranger, 5)],
  setIn: [(votes) => votes.setIn([p], 3)],
  skip: [(votes) => votes.skip(1)],
  skipLast: [(votes) => votes.skipLast(1)],
  skipUntil: [(votes) => votes.skipUntil(isBig)],
  skipWhile: [(votes) => votes.skipWhile(isBig)],
  slice: [(votes) => votes.slice(1)],
  some: [(votes) => votes.some((vote) => vote > 6), (votes) => votes.some((vote) => vote > 8)],
  sort: [(votes) => votes.sort().toArray()],
  sortBy: [(votes) => votes.sortBy((vote) => -vote).toArray()],
  take: [(votes) => votes.take(2)],
  takeLast: [(votes) => votes.takeLast(2)],
  takeUntil: [(votes) => votes.takeUntil(isBig)],
  takeWhile: [(votes) => votes.takeWhile(isBig)],
  toArray: [(votes) => votes.toArray(), (votes) => [...votes]],
  toIndexedSeq: [(votes) => votes.toIndexedSeq().toArray()],
  toJS: [(votes) => votes.toJS()],
  toJSON: [(votes) => votes.toJSON(), (votes) => JSON.stringify(votes)],
  toKeyedSeq: [(votes) => votes.toKeyedSeq().toArray()],
  toList: [(votes) => votes.toList(), (votes) => List(votes)],
  toMap: [(votes) => votes.toMap(), (votes) => Map(votes)],
  toObject: [(votes) => votes.toObject()],
  toOrderedMap: [(votes) => votes.toOrderedMap()],
  toOrderedSet: [(votes) => votes.toOrderedSet()],
  toSeq: [(votes) => votes.toSeq().toArray()],
  toSet: [(votes) => votes.toSet(), (votes) => Set(votes)],
  toSetSeq: [(votes) => votes.toSetSeq().toArray()],
  toStack: [(votes) => votes.toStack()],
  toString: [(votes: Votes) => votes.toString(), (votes: Votes) => `${votes}`],
  update: [
    (votes) => votes.update((all) => all.size as never),
    (votes) => votes.update(p, (vote = 0) => vote + 1),
    (votes) => votes.update(p, 8, (vote) => vote + 1),
    (votes) => votes.update(p, undefined as never, (vote) => vote + 1),
    (votes) => votes.update(stranger, (vote = 3) => vote + 1),
    (votes) => votes.update(stranger, 3, (vote) => vote),
  ],
  updateIn: [(votes) => votes.updateIn([p], (vote) => [vote])],
  valueSeq: [(votes) => votes.valueSeq().toArray()],
  values: [(votes) => [...votes.values()]],
  wasAltered: [(votes) => votes.wasAltered()],
  withMutations: [(votes) => votes.withMutations((all) => void all.set(stranger, 1).delete(p))],
};

/** Methods that are no part of the documented interface of a Map, or are other names for methods above. */
const OTHERS = ['chain', 'fromEntrySeq', 'inspect', 'toSource'];

/** Formats the result or the error of a call. Collections show their kind and order. */
function formatResult(call: () => unknown): string {
  const text = (value: unknown): string => {
    if (Array.isArray(value)) return `[${value.map(text).join()}]`;
    if (isCollection(value)) return `${value.constructor.name} ${value}`;
    return typeof value === 'object' ? JSON.stringify(value) : String(value);
  };
  try {
    return text(call());
  } catch (error) {
    return String(error);
  }
}

test.each(Object.keys(CHANGES))('%s: a tracked Map behaves like a real one', (change) => {
  const changed = CHANGES[change] ?? ((votes: Votes) => votes);
  for (const [method, calls] of Object.entries(CALLS))
    for (const call of calls)
      expect(
        formatResult(() => call(changed(tracked()))),
        `${method}: ${call}`,
      ).toBe(formatResult(() => call(changed(real))));
});

test('every method of a Map is called', () => {
  const methods = new globalThis.Set<string>();
  for (let one = Map.prototype; one !== Object.prototype; one = Object.getPrototypeOf(one))
    for (const name of Object.getOwnPropertyNames(one))
      if (/^(?!constructor)[a-z]/.test(name)) methods.add(name);
  expect([...methods].sort()).toEqual([...Object.keys(CALLS), ...OTHERS].sort());
});

test('setIn reads only the process that it changes', () => {
  const reads: number[] = [];
  expect(tracked(reads).setIn([q], 7).getIn([q])).toBe(7);
  expect(Set(reads).toArray()).toEqual([1]);
});

test('a view is treated like a proxy: it is neither cloned as an empty object nor inspected', () => {
  const reads: number[] = [];
  const view = tracked(reads);
  expect(() => structuredClone({ view })).toThrow('could not be cloned');
  expect([isProxy(view), hiddenContents(view), reads]).toEqual([true, [], []]);
  expect(JSON.stringify(view)).toBe(JSON.stringify(Map([...view])));
});
