/** Random values, each with the values that a step might replace it by. */

import fc from 'fast-check';
import { fromJS, List, Map, OrderedMap, OrderedSet, Record, Set } from 'immutable';

interface Family {
  readonly value: unknown;
  readonly successors: readonly unknown[];
}

const SCALARS = [0, 1, '1', null, 'none', 'absent', 'a rather long piece of text'];

const Pending = Record({ amount: 5 }, 'Pending');
const Paid = Record({ amount: 5 }, 'Paid');
const Refunded = Record({ amount: 5, reason: 'late' }, 'Refunded');
const RECORDS = [Pending(), Paid(), Paid({ amount: 6 }), Refunded(), { amount: 5 }];

type Entry = [key: string, item: unknown];

const itemsOf = (entries: readonly Entry[]) => entries.map(([, item]) => item);

/** A set cannot contain plain objects or arrays, at any depth. */
const membersOf = (entries: readonly Entry[]) =>
  itemsOf(entries).map((item) => (Record.isRecord(item) ? item : fromJS(List([item]).toJS()[0])));

const CONTAINERS: readonly ((entries: readonly Entry[]) => unknown)[] = [
  itemsOf,
  (entries) => List(itemsOf(entries)),
  (entries) => Set(membersOf(entries)),
  (entries) => OrderedSet(membersOf(entries)),
  (entries) => Map(entries),
  (entries) => OrderedMap(entries),
  (entries) => Object.fromEntries(entries),
];

/** The same edits at every position, since these are the successors that are easiest to confuse. */
const editsOf = (entries: readonly Entry[], items: readonly unknown[]): readonly Entry[][] => [
  entries.toReversed(),
  ...items.map((item): Entry[] => [...entries, ['new', item]]),
  ...entries.flatMap(([key], index) => [
    entries.slice(0, index),
    entries.toSpliced(index, 1),
    ...items.flatMap((item) =>
      [0, 1, 2].map((removed) => entries.toSpliced(index, removed, [removed ? key : 'new', item])),
    ),
  ]),
];

/** @param hasClasses whether a successor may also be a Record of another class, or turn from a scalar into a record */
export function families(depth: number, hasClasses = false): fc.Arbitrary<Family> {
  const leaves = hasClasses ? [...SCALARS.slice(0, 4), ...RECORDS] : SCALARS;
  if (depth === 0)
    return fc.constantFrom(...leaves).map((value) => ({ value, successors: leaves }));
  const pattern = fc.array(fc.nat(1), { maxLength: 6 });
  const picks = fc.array(fc.nat(), { minLength: 3, maxLength: 3 });
  return fc
    .tuple(families(depth - 1, hasClasses), fc.constantFrom(...CONTAINERS), pattern, picks)
    .map(([{ value, successors }, build, indices, numbers]) => {
      const items = [value, ...numbers.map((number) => successors[number % successors.length])];
      const entries = indices.map((index, position): Entry => [`k${position}`, items[index]]);
      return { value: build(entries), successors: editsOf(entries, items).map(build) };
    });
}
