/** Applies ordinary operations to every kind of view, and to the real value that the reference semantics pass in its place. */

import assert from 'node:assert';
import { isDeepStrictEqual } from 'node:util';
import { fromJS, hash, is, isKeyed, List, Map, Range, Record, Seq, Set } from 'immutable';
import { chai, expect, onTestFinished, test, vi } from 'vitest';
import {
  behaviour,
  forEach,
  invariant,
  observe,
  processes,
  type Spec,
  spec,
  system,
  value,
  vocabulary,
} from '../../../../checker/index.ts';
import { isObject } from '../../../../checker/language/validators.ts';
import {
  areChecksOn,
  enterFunction,
} from '../../../../checker/search/fast-engine/memo/call-context.ts';
import { WholeReads } from '../../../../checker/search/fast-engine/memo/whole-reads.ts';
import { LayoutChange } from '../../../../checker/search/fast-engine/slots/slots.ts';
import { hasNewSeed } from '../../../support/samples.ts';
import { searchSpec } from '../search-spec.ts';

/** A view, followed by views and real values to compare it with, both equal and different ones. */
type Operands = readonly [object, ...object[]];
type Operation = (...operands: Operands) => unknown;

const equalByHand = (a: unknown, b: unknown): boolean =>
  isObject(a) && isObject(b)
    ? Object.keys(a).length === Object.keys(b).length &&
      Object.keys(a).every((key) => equalByHand(a[key], b[key]))
    : a === b;

const comparing =
  (compare: (a: object, b: object) => unknown): Operation =>
  (view, ...others) =>
    others.map((other) => [
      attempt(() => compare(view, other)),
      attempt(() => compare(other, view)),
    ]);

function keysIn(object: object): readonly string[] {
  const keys = [];
  for (const key in object) keys.push(key);
  return keys.sort();
}

const NAMES = ['size', 'a', 'get', 'history', 'toString', 'none', '0'];

/** `util.inspect` is missing, because it bypasses the traps of a proxy. */
const OPERATIONS: { readonly [name: string]: Operation } = {
  isDeepStrictEqual: comparing(isDeepStrictEqual),
  'assert.deepEqual': comparing(assert.deepEqual),
  'a comparison by hand': comparing(equalByHand),
  "Chai's comparison": comparing(chai.util.eql),
  is: comparing(is),
  'is after hashing': comparing((a, b) => [hash(Set()), typeof hash(a), is(a, b)]),
  membership: comparing((a, b) => Set([a, ...Range(0, 12)]).has(b)),
  prototypes: comparing((a, b) => [
    Object.getPrototypeOf(a) === Object.getPrototypeOf(b),
    ...['constructor', '__proto__'].map((name) => Reflect.get(a, name) === Reflect.get(b, name)),
  ]),
  types: (view) => [
    Object.prototype.toString.call(view),
    ...[Map, Set, List, Record, Object].map((type) => view instanceof type),
  ],
  'Array.isArray': Array.isArray,
  'Object.keys': (view) => Object.keys(view).sort(),
  'for in': keysIn,
  in: (view) => NAMES.map((name) => name in view),
  'Object.hasOwn': (view) => NAMES.map((name) => Object.hasOwn(view, name)),
  descriptors: (view) => Object.getOwnPropertyDescriptors(view),
  'object spread': (view) => ({ ...view }),
  'array spread': (view) => [...Object(view)],
  String: (view) => String(view),
  'JSON.stringify': (view) => [...JSON.stringify(view)].sort().join(''),
  structuredClone: (view) => structuredClone(view),
  conversions: (view) => [fromJS(view), Seq(Object(view))],
  'Object.isFrozen': (view) => [Object.isFrozen(view), view],
  'Object.freeze': (view) => Object.freeze(view),
};

/** Each operation takes two searches, so the gate has only a few, which use the traps of a proxy. */
const IN_THE_GATE = ['isDeepStrictEqual', 'is after hashing', 'in', 'object spread'];

const operations = Object.entries(OPERATIONS).filter(
  ([name]) => hasNewSeed || IN_THE_GATE.includes(name),
);

/** The contents of a result, without the order of its keys. */
function show(result: unknown): string {
  if (!isObject(result)) return typeof result === 'function' ? 'a function' : String(result);
  if (!(Symbol.iterator in result)) return `{${Object.entries(result).map(show).sort()}}`;
  const items = Array.from(Object(result), show);
  return `[${isKeyed(result) ? items.sort() : items}]`;
}

function attempt(compute: () => unknown): string {
  try {
    return show(compute());
  } catch (error) {
    if (error instanceof LayoutChange) throw error;
    return 'an exception';
  }
}

const ids = processes('p', 2);
const Pair = Record({ a: 0, b: 0 });
type Shape = (b: number) => object;
const SHAPES = {
  Set: (b) => Set([1, b]),
  Map: (b) => Map({ a: 1, b }),
  List: (b) => List([1, b]),
  'Map of ids': (b) => Map(ids.map((id) => [id, b])),
  nested: (b) => ({ a: 1, b: Set([b]) }),
  object: (b) => ({ a: 1, b }),
  Record: (b) => Pair({ a: 1, b }),
  value: (b) => value({ a: 1, b }),
} satisfies { readonly [name: string]: Shape };

const { role, mutableRole, protocol, step, sendAll } = vocabulary<{ kind: 'ping' }, 'a'>();
const about = 'views';
const three = <Value>(shape: (b: number) => Value) => ({
  x: shape(2),
  same: shape(2),
  other: shape(3),
});

/** Creates a spec that passes its views to `use`. */
type Kind = (use: (...operands: Operands) => boolean) => Spec;

const inMachine =
  <State extends object>(initial: () => State, pick: (state: State) => Operands): Kind =>
  (use) =>
    spec(
      system({
        name: 'machine',
        define: () => behaviour<State>([initial()], { stay: () => false }),
      }),
      {
        about,
        properties: [invariant('it', (state) => use(...pick(state)))],
      },
    );

const idle = (shape: Shape) =>
  protocol({
    name: 'idle',
    roles: () => ({
      a: {
        count: 3,
        role: role<object>({
          initial: ({ self, all }) => shape(self === [...all('a')][2] ? 3 : 2),
        }),
      },
    }),
  });

const withHistory = <History>(initial: History) =>
  observe(idle(SHAPES.object), { initial: () => initial, note: {}, record: (history) => history });

const sender = role<number>({
  initial: () => 0,
  actions: { go: (n, { all }) => n === 0 && step(1, sendAll(all('a'), { kind: 'ping' })) },
  on: { ping: () => step(2) },
});
const pings = protocol({ name: 'pings', roles: () => ({ a: { count: 1, role: sender } }) });

class Counter {
  a = 1;
}
const counters = (view: 'object' | 'copy') =>
  protocol({
    name: 'counters',
    roles: () => ({
      a: {
        count: 2,
        role: mutableRole({ initial: () => new Counter(), ...(view === 'object' && { view }) }),
      },
    }),
  });

const forShapes = (
  place: string,
  names: readonly (keyof typeof SHAPES)[],
  kindOf: (shape: Shape) => Kind,
) => Object.fromEntries(names.map((name) => [`${place}: ${name}`, kindOf(SHAPES[name])]));

const KINDS: { readonly [name: string]: Kind } = {
  ...forShapes('a field', ['Set', 'Map', 'List', 'Map of ids', 'nested'], (shape) =>
    inMachine(
      () => three(shape),
      ({ x, same, other }) => [x, same, other, shape(2), shape(3)],
    ),
  ),
  'an updated Map': inMachine(
    () => three(SHAPES.Map),
    ({ x, same, other }) => [x.set('a', 5), same.set('a', 5), other.set('a', 5), x],
  ),
  'toArray()': inMachine(
    () => three(SHAPES.Set),
    ({ x, other }) => {
      // The array is lazy only in a function without side effects.
      enterFunction('allowed', new WholeReads());
      return [x.toArray(), other.toArray(), [1, 2]];
    },
  ),
  'a state': inMachine(
    () => SHAPES.object(2),
    (state) => [state, SHAPES.object(2), SHAPES.object(3)],
  ),
  ...forShapes(
    'a local state',
    ['object', 'Record', 'value', 'Set', 'Map', 'List'],
    (shape) => (use) =>
      spec(idle(shape), {
        about,
        properties: [
          invariant('it', ({ a }) => use(a.first()!, ...a.rest().values(), shape(2), shape(3))),
        ],
      }),
  ),
  'the roles': (use) =>
    spec(pings, {
      about,
      properties: [invariant('it', (roles) => use(roles, { a: roles.a }, {}))],
    }),
  'the processes of a role': (use) =>
    spec(idle(SHAPES.object), {
      about,
      properties: [invariant('it', ({ a }) => use(a, Map([...a]), a.rest()))],
    }),
  'the roles with objects': (use) =>
    spec(counters('object'), {
      about,
      properties: [invariant('it', (roles) => use(roles, { a: roles.a }, {}))],
    }),
  'the copy of an object': (use) =>
    spec(counters('copy'), {
      about,
      properties: [invariant('it', ({ a }) => use(a.first()!, a.last()!, { a: 1 }))],
    }),
  ...forShapes(
    'a history',
    ['object', 'Map of ids'],
    (shape) => (use) =>
      spec(withHistory(shape(2)), {
        about,
        properties: [invariant('it', (_, { history }) => use(history, shape(2), shape(3)))],
      }),
  ),
  'the world': (use) =>
    spec(withHistory(1), { about, properties: [invariant('it', (_, world) => use(world, {}))] }),
  inFlight: (use) =>
    spec(pings, {
      about,
      properties: [
        invariant(
          'it',
          ({ a }, { inFlight }) => a.first() !== 1 || use(inFlight, List(), List([...inFlight])),
        ),
      ],
    }),
};

/** `plain` splits every collection. The purpose skips the diagnostics, which reject some of the operations. */
const search = (subject: Spec, engine: 'plain' | 'reference') =>
  searchSpec(subject, { engine, symmetry: false, purpose: 'proof of reduction' });

/** The result of the first call that is not abandoned for a restart. The later calls are purity tests, which receive clones. */
async function resultOf(kind: Kind, operation: Operation, engine: 'plain' | 'reference') {
  let result: string | undefined;
  const subject = kind((...operands) => {
    result ??= attempt(() => operation(...operands));
    return true;
  });
  await search(subject, engine);
  expect(result).toBeDefined();
  return result;
}

test.each(Object.entries(KINDS))('%s behaves like the real value', async (_, kind) => {
  for (const [name, operation] of operations)
    expect
      .soft(await resultOf(kind, operation, 'plain'), name)
      .toBe(await resultOf(kind, operation, 'reference'));
});

type Pool = {
  readonly a: number;
  readonly pool: { readonly a: number; readonly free: Set<number> };
};

/** What a selector looks at, and what it returns. */
const SELECTORS: { readonly [name: string]: (state: Pool) => readonly [object, Iterable<number>] } =
  {
    state: (state) => [state, state.pool.free],
    'nested object': ({ pool }) => [pool, pool.free],
    Set: ({ pool }) => [pool.free, pool.free],
    array: ({ pool }) => {
      const members = pool.free.toArray();
      return [members, members];
    },
  };

// The engine calls a selector on opaque values, and then perhaps on one member at a time, so only the steps can be compared.
test.each(Object.entries(SELECTORS))(
  'the %s of a forEach selector behaves like the real value',
  async (_, select) => {
    // Many of the answers depend on the order of a Set, which the purity tests would reject.
    const checks = vi.spyOn(areChecksOn, 'value', 'get').mockReturnValue(false);
    onTestFinished(() => checks.mockRestore());
    const initial = (): Pool =>
      Object.freeze({ a: 0, pool: Object.freeze({ a: 0, free: Set([1, 2]) }) });
    for (const [name, operation] of operations) {
      const answerFor = (view: object) => attempt(() => operation(view, select(initial())[0]));
      const real = answerFor(select(initial())[0]);
      const both = (members: Iterable<number>) => ([...members].length === 2 ? [7] : []);
      const selector = (state: Pool) => {
        const [view, members] = select(state);
        return answerFor(view) === real ? both(members) : members;
      };
      const take = forEach(selector, ({ a }: Pool, member) => a === 0 && { a: member });
      const model = system({ name: 'pool', define: () => behaviour(initial(), { take }) });
      const { states } = await search(spec(model, { about, properties: [] }), 'plain');
      expect.soft(states, name).toBe(2);
    }
  },
);
