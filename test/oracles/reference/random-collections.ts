import fc from 'fast-check';
import { List, Map, Set } from 'immutable';
import {
  atMostOverall,
  behaviour,
  eventually,
  forEach,
  invariant,
  type ProcessId,
  processes,
  reachable,
  rulebook,
  type Spec,
  spec,
  stepInvariant,
  system,
  value,
  weak,
} from '../../../checker/index.ts';
import type { SystemSubject } from '../../../checker/language/model/subject.ts';
import type { Action } from '../../../checker/language/model/system.ts';

// Random state-machine models whose states are collections, for the engine that splits these into a slot per key.

interface Message {
  readonly kind: number;
  readonly n: number;
}

export interface Collections {
  readonly sent: Set<Message>;
  readonly kept: Set<Message>;
  readonly table: Map<number, number>;
  readonly list: List<number>;
  readonly array: readonly number[];
}

const message = (kind: number, n: number): Message => value({ kind: kind % 3, n: n % 3 });

const rules = rulebook({ isAbove: (n: number, limit: number) => n > limit });

/** Actions by two numbers. Together they use each method that a split collection implements, and some that read all of it. */
export const ACTIONS: readonly ((a: number, b: number) => Action<Collections>)[] = [
  (a, b) =>
    ({ sent }) => ({ sent: sent.add(message(a, b)) }),
  (a, b) =>
    ({ sent }) =>
      sent.has(message(a, b)) && { sent: sent.add(message(a + 1, b)) },
  (a, b) =>
    ({ sent }) => ({ sent: sent.delete(message(a, b)).add(message(b, a)) }),
  (a, b) =>
    ({ sent }) =>
      !sent.some(({ n }) => n === a) && { sent: sent.add(message(b, a)) },
  (a, b) =>
    ({ sent, list }) =>
      sent.every(({ kind }) => kind !== a) && { list: list.set(b % 2, a) },
  (a) =>
    ({ sent }) => ({ sent: sent.filterNot(({ kind }) => kind === a) }),
  (a, b) =>
    ({ sent }) =>
      sent.count(({ n }) => n === a) === 1 && { sent: sent.union([message(b, a)]) },
  (a, b) =>
    ({ sent, table }) =>
      sent
        .toArray()
        .flatMap(({ kind, n }) =>
          kind === a && table.get(n) !== b ? { table: table.set(n, b) } : [],
        ),
  (a) =>
    forEach(
      ({ sent }: Collections) => sent,
      ({ sent }, one) => one.kind === a && { sent: sent.delete(one).add(message(a + 1, one.n)) },
    ),
  (a, b) =>
    forEach(
      ({ sent, kept, array }: Collections) => (array[0] === a ? sent : kept),
      ({ kept }, one) => rules.isAbove(one.n, b) && { kept: kept.add(message(a, one.n)) },
    ),
  (a, b) =>
    ({ sent }) =>
      sent.add(message(a, b)).filter(({ n }) => n === b).size === 2 && { sent: Set() },
  (a) =>
    ({ sent }) =>
      sent.size === a && { kept: sent },
  (a) =>
    ({ sent, kept }) =>
      sent.some((one) => kept.every(({ n }) => n !== one.n)) && { kept: kept.add(message(a, a)) },
  (a, b) =>
    ({ table }) => ({
      table: table.has(a) ? table.delete(a) : table.update(b, 0, (n) => (n + 1) % 2),
    }),
  (a) =>
    ({ list }) => ({ list: list.size < 3 ? list.push(a) : list.shift() }),
  (a, b) =>
    ({ list }) =>
      list.some((n, at) => n === a && at !== b) && { list: list.update(-1, () => b) },
  (a, b) =>
    ({ sent, list }) =>
      sent
        .toArray()
        .flatMap(({ kind, n }) => (kind === a && list.size < b + 2 ? { list: list.push(n) } : [])),
  (a) =>
    ({ array }) => ({ array: array.length < 2 ? [...array, a] : array.slice(1) }),
  (a, b) =>
    ({ sent, kept }) =>
      sent.isSuperset([message(a, b)]) && {
        sent: sent.subtract(kept),
        kept: kept.merge([message(b, b)]),
      },
  // Within one call, a member is always the same object, and an added one is the object that was given.
  (a) =>
    forEach(
      ({ sent }: Collections) => sent,
      ({ sent }, one) => one.n === a && { sent: sent.filter((other) => other !== one) },
    ),
  () =>
    ({ sent }) =>
      sent.every((one) => sent.every((other) => one === other || one.kind !== other.kind)) && {
        kept: sent,
      },
  (a, b) =>
    ({ sent }) => {
      const added = message(a, b);
      return { array: [sent.add(added).count((one) => one === added)] };
    },
  // The order of these steps must not change when their members get slots.
  (a, b) =>
    ({ kept }) =>
      kept
        .union([message(a, b), message(b, a + 1)])
        .toArray()
        .map(({ n }) => ({ array: [n] })),
  // The rule must not record what it would return for members that the set lacks.
  (a, b) =>
    ({ kept }) =>
      kept.some(({ kind, n }) => kind === a && rules.isAbove(n, b)) && { kept: Set() },
  (a) =>
    ({ sent }) => ({ kept: Set(), sent: sent.has(message(a, 0)) ? sent : sent.add(message(a, 2)) }),
  // It throws for members that the set lacks.
  (a) =>
    ({ sent }) =>
      sent.every((one) => (sent.has(one) ? one : undefined)!.n !== a) && { table: Map() },
  // The callback has a length of 1, but uses the index.
  (a) =>
    ({ sent }) =>
      sent.toArray().some((_, at = 0) => at === a + 1) && { array: [] },
  // Speculation would change the results of the last two.
  (a) =>
    ({ sent }) => {
      let seen = 0;
      sent.some(({ n }) => {
        seen += n + 1;
        return false;
      });
      return seen === a + 2 && { kept: Set() };
    },
  (a) =>
    ({ sent }) => {
      const kinds: number[] = [];
      sent.every(({ kind }) => kinds.push(kind) > 0);
      return kinds.length === a + 1 && { table: Map([[a, a]]) };
    },
];

type Table = readonly (readonly [action: number, a: number, b: number])[];

const tablesOf = (actions: number): fc.Arbitrary<Table> =>
  fc.array(fc.tuple(fc.nat(actions - 1), fc.nat(2), fc.nat(2)), { minLength: 3, maxLength: 7 });

const actionsOf = <State>(
  all: readonly ((a: number, b: number) => Action<State>)[],
  table: Table,
) => Object.fromEntries(table.map(([kind, a, b], at) => [`action${at}`, all[kind]!(a, b)]));

const A_REPLY = eventually<SystemSubject<Collections>>(
  'a reply',
  ({ sent }) => sent.some(({ kind }) => kind === 2),
  { fairness: weak('action0', 'action1', 'action2') },
);

export const collectionTables = tablesOf(ACTIONS.length);

export const collectionSpecOf = (table: Table, hasLiveness = false): Spec =>
  spec(
    system({
      name: 'collections',
      rules,
      define: () =>
        behaviour<Collections>(
          {
            sent: Set([message(0, 0), message(1, 1)]),
            kept: Set(),
            table: Map(),
            list: List([0, 0]),
            array: [],
          },
          actionsOf(ACTIONS, table),
        ),
    }),
    {
      about: '',
      properties: [
        invariant('no late kind', ({ sent }) => sent.every(({ kind, n }) => kind + n < 4)),
        reachable('kept', ({ kept, list }) => kept.some(({ n }) => n === list.get(0))),
        stepInvariant('replies stay', (before, after) =>
          before.sent.every((one) => one.kind !== 2 || after.sent.has(one)),
        ),
        ...(hasLiveness ? [A_REPLY] : []),
      ],
      bounds: { most: atMostOverall(2, ({ sent }) => sent.count(({ n }) => n === 2)) },
    },
  );

interface Letter {
  readonly kind: number;
  readonly from: ProcessId;
  readonly to: ProcessId | null;
}

interface Post {
  readonly sent: Set<Letter>;
  readonly phase: Map<ProcessId, number>;
  readonly notes: Map<ProcessId, ProcessId>;
}

const NODES = processes('node', 3);
const letter = (kind: number, from: ProcessId, to: ProcessId | null): Letter =>
  value({ kind: kind % 2, from, to });

/** Symmetric actions, in which process ids occur in members, in keys and in items. */
const SYMMETRIC: readonly ((a: number, b: number) => Action<Post>)[] = [
  (a) => forEach(NODES, ({ sent }: Post, me) => ({ sent: sent.add(letter(a, me, null)) })),
  (a, b) =>
    forEach(
      NODES,
      ({ sent, phase }: Post, me) =>
        phase.get(me) === 0 &&
        sent
          .toArray()
          .flatMap(({ kind, from, to }) =>
            kind === a % 2 && to === null && from !== me
              ? { sent: sent.add(letter(b, me, from)), phase: phase.set(me, 1) }
              : [],
          ),
    ),
  (a) =>
    forEach(
      ({ sent }: Post) => sent,
      ({ sent, notes }, one) =>
        one.kind === a % 2 &&
        notes.isEmpty() && {
          sent: sent.delete(one),
          notes: notes.set(one.from, one.to ?? one.from),
        },
    ),
  (a) =>
    forEach(
      NODES,
      ({ sent, phase }: Post, me) =>
        sent.count(({ to }) => to === me) > a && { phase: phase.set(me, 2) },
    ),
  () =>
    forEach(NODES, ({ notes }: Post, me) => notes.get(me) !== me && { notes: notes.delete(me) }),
  (a) =>
    ({ sent }) => ({ sent: sent.filter(({ kind }) => kind === a) }),
];

export const symmetricCollectionTables = tablesOf(SYMMETRIC.length).map((table) =>
  table.slice(0, 4),
);

export const symmetricCollectionSpecOf = (table: Table): Spec =>
  spec(
    system({
      name: 'post',
      define: () =>
        behaviour<Post>(
          { sent: Set(), phase: Map(NODES.map((one) => [one, 0])), notes: Map() },
          actionsOf(SYMMETRIC, table),
          { symmetric: [NODES] },
        ),
    }),
    {
      about: '',
      properties: [
        invariant('no mutual letters', ({ sent }) =>
          sent.every(({ kind, from, to }) => to === null || !sent.has(letter(kind, to, from))),
        ),
        reachable('a note', ({ notes }) => notes.some((to, from) => to !== from)),
        stepInvariant('replies stay', (before, after) =>
          before.sent.every((one) => one.to === null || after.sent.has(one)),
        ),
      ],
    },
  );
