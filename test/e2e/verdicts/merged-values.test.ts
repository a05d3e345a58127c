import { List, Map, Record, Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  each,
  invariant,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../checker/index.ts';
import { searchSpec } from '../../unit/search/search-spec.ts';

const ENGINES = ['fast', 'reference'] as const;

const checked = (of: Spec, engine: (typeof ENGINES)[number] = 'fast') =>
  searchSpec(of, { engine, keepGoing: true });

/** A system whose state is any of some values. */
const holder = (values: readonly unknown[], holds: (held: unknown) => boolean): Spec =>
  spec(
    system({
      name: 'holder',
      define: () =>
        behaviour<{ held: unknown }>(
          { held: 'nothing' },
          { take: () => values.map((held) => ({ held })) },
        ),
    }),
    {
      about: 'holds values',
      properties: [invariant('it holds what it should', ({ held }) => holds(held))],
    },
  );

const Point = Record({ x: 1, y: 0 }, 'Point');

test.each<[string, unknown, (held: never) => unknown]>([
  ['a number', -0, (held) => held],
  ['a field', { x: [{ y: -0 }] }, ({ x }: { x: [{ y: number }] }) => x[0].y],
  ['a record', Point({ x: -0 }), ({ x }: { x: number }) => x],
  ['a list', List([1, -0]), (held: List<number>) => held.get(1)],
  ['a member of a set', Set([-0]), (held: Set<number>) => held.first()],
  ['a key of a map', Map([[-0, 1]]), (held: Map<number, number>) => held.keySeq().first()],
  ['a value of a map', Map({ a: -0 }), (held: Map<string, number>) => held.get('a')],
])('%s that is -0 is 0 in a state', async (_, value, zeroIn) => {
  const holds = (held: unknown) => held === 'nothing' || Object.is(zeroIn(held as never), 0);
  for (const engine of ENGINES)
    expect(await checked(holder([value], holds), engine)).toMatchObject({
      outcome: 'holds',
      states: 2,
    });
});

test.each(ENGINES)('-0 is 0 in messages, local states and histories: %s', async (engine) => {
  type Ping = { readonly kind: 'ping'; readonly n: number };
  const { role, protocol, step, send } = vocabulary<Ping, 'a' | 'b'>();
  const zeros = protocol({
    name: 'zeros',
    roles: () => ({
      a: {
        count: 1,
        role: role<number>({
          initial: () => 1,
          actions: {
            ping: (n, { all }) => n === 1 && step(-0, send(all('b')[0]!, { kind: 'ping', n: -0 })),
          },
        }),
      },
      b: {
        count: 1,
        role: role<number>({ initial: () => 5, on: { ping: (_, { n }) => step(1 / n) } }),
      },
    }),
  });
  const zerosSpec = spec(zeros, {
    about: 'sends -0',
    properties: [
      invariant(
        'the sender has 0',
        each('a', (n) => !Object.is(n, -0)),
      ),
      invariant(
        'the receiver got 0',
        each('b', (n) => n > 0),
      ),
    ],
  });
  expect(await checked(zerosSpec, engine)).toMatchObject({ outcome: 'holds', states: 3 });
});

class Cached extends Record({ n: 0 }) {
  readonly twice = this.n * 2;
}

test.each<[string, unknown, string]>([
  [
    'a sparse array',
    { of: new Array(2) },
    '.of is a sparse array with a hole at index 0, which is not the same as undefined. Fill it: Array.from({ length: 2 }, () => undefined).',
  ],
  [
    'an array with fields',
    'ab'.match(/b/),
    'is an array with extra properties. Copy only its items: [...array].',
  ],
  [
    'an array of a subclass',
    new (class Pile extends Array {})(),
    'is an instance of an Array subclass. Use a Record or a plain array.',
  ],
  [
    'a symbol as a name',
    { [Symbol('x')]: 1 },
    'is an object with a symbol key. Use a string key instead.',
  ],
  [
    'a hidden field',
    List([Object.defineProperty({}, 'x', { value: 1 })]),
    '[0] is an object with a non-enumerable field. Make it an ordinary field.',
  ],
  [
    'a field that a class adds to a record',
    new Cached(),
    'is a Record with a field added by a subclass, which the next set would lose. Declare the field in Record(), with a default.',
  ],
  [
    'a field added to a list',
    Object.assign(List([1]), { note: 'x' }),
    'is a collection with an extra property "note", which the next update would lose. Put the collection and the property into an object.',
  ],
  [
    'a mutable map',
    Map({ inner: Map({ a: 1 }).asMutable() }),
    '{inner} is still mutable. Call asImmutable() first.',
  ],
  ['a mutable list', List([1]).asMutable(), 'is still mutable. Call asImmutable() first.'],
  ['a mutable record', Point().asMutable(), 'is still mutable. Call asImmutable() first.'],
])('%s is rejected by both engines', async (_, value, message) => {
  for (const engine of ENGINES)
    await expect(
      checked(
        holder([value], () => true),
        engine,
      ),
    ).rejects.toThrow(message);
});

test.each(ENGINES)('records of two classes with one name are two values: %s', async (engine) => {
  const ticketFor = (price: number) =>
    class Ticket extends Record({ number: 0 }) {
      get price() {
        return price;
      }
    };
  const tickets = [1, 2].map((price) => new (ticketFor(price))());
  const isCheap = (held: unknown) =>
    held !== tickets[1] && (held as { price?: number }).price !== 2;
  expect(await checked(holder(tickets, isCheap), engine)).toMatchObject({
    outcome: 'violated',
    states: 3,
    properties: [{ status: 'violated', path: { steps: [{}] } }],
  });
});

test('a class that each instance of a model recreates counts as one class', async () => {
  const entries = spec(
    system({
      name: 'entries',
      define: () => {
        const Entry = Record({ n: 0 }, 'Entry');
        return behaviour(
          { last: Entry() },
          { next: ({ last }) => last.n < 2 && { last: Entry({ n: last.n + 1 }) } },
        );
      },
    }),
    {
      about: 'makes its class',
      properties: [invariant('it stays below 2', ({ last }) => last.n < 2)],
    },
  );
  for (const engine of [...ENGINES, ...ENGINES])
    expect(await checked(entries, engine)).toMatchObject({ outcome: 'violated', states: 3 });
});

test('getters become their values, and objects without prototype plain ones', async () => {
  const counter = {
    get n() {
      return 1;
    },
  };
  const bare = Object.assign(Object.create(null), { n: 1 });
  const holds = (held: unknown) =>
    held === 'nothing' ||
    (Object.hasOwn(Object.getOwnPropertyDescriptor(held, 'n') ?? {}, 'value') &&
      'toString' in (held as object));
  for (const values of [
    [counter, bare],
    [bare, counter],
  ])
    for (const engine of ENGINES)
      expect(await checked(holder(values, holds), engine)).toMatchObject({
        outcome: 'holds',
        states: 2,
      });
});
