import { List, Map, Record } from 'immutable';
import { describe, expect, test } from 'vitest';
import * as api from '../../../../checker/index.ts';
import type { EngineName } from '../../../../checker/search/engine/result.ts';
import { searchSpec } from '../search-spec.ts';
import { subjectsOf } from './subjects.ts';

/** The API as models in JavaScript see it, or those that run without the compiler. */
const untyped = (name: keyof typeof api, ...given: readonly unknown[]) =>
  Reflect.get(Object(api), name)(...given);

const { system, vocabulary } = api;

const Entry = Record({ term: 0, text: '' });

const shelf = system({
  name: 'shelf',
  define: () =>
    api.behaviour(
      { count: 0, log: List<object>(), seen: Map([['a', 1]]) },
      {
        add: ({ count, log }) =>
          count < 3 && { count: count + 1, log: log.push(Entry({ term: count })) },
      },
    ),
});

interface Local {
  readonly term: number;
  readonly queue: readonly number[];
  /** Only of a process that has ended. */
  readonly result?: string;
  /** Never there. */
  readonly fault?: string;
}

const { role, protocol, step, send } = vocabulary<
  { readonly kind: 'ping'; readonly number: number },
  'node'
>();
const node = role<Local>({
  initial: () => ({ term: 0, queue: [] }),
  actions: {
    up: ({ term, queue }, { self }) =>
      term < 3 &&
      step({ term: term + 1, queue: [...queue, term] }, send(self, { kind: 'ping', number: term })),
    end: (at) => at.term === 3 && at.result === undefined && step({ ...at, result: 'done' }),
  },
  on: { ping: (at) => step(at) },
});
const nodes = protocol({ name: 'nodes', roles: () => ({ node: { count: 1, role: node } }) });

const checked = (model: unknown, properties: readonly unknown[], engine: EngineName = 'fast') =>
  searchSpec(untyped('spec', model, { about: '', properties }), { engine });

/** A predicate that no compiler has seen. */
const reads = (expression: string) => new Function('a', 'b', 'c', `return ${expression};`);

describe.each(['fast', 'reference'] as const)('with the engine %s', (engine) => {
  // Each predicate is true in every state, because what it reads is undefined.
  test.each([
    ['!(a.log.length > 2)', '"length" of a List of Immutable.js'],
    ['!(a.log[0] > 2)', '"0" of a List of Immutable.js'],
    ['!(a.log.filter(() => true).length > 2)', '"length" of a List of Immutable.js'],
  ])('%s of a state-machine model is rejected', async (expression, message) => {
    const property = untyped('invariant', 'p', reads(expression));
    await expect(checked(shelf, [property], engine)).rejects.toThrow(message);
  });

  test.each([
    [
      'the size of an array',
      untyped('each', 'node', reads('!(a.queue.size > 2)')),
      '"size" of an array, which has no such field. Write length',
    ],
  ])('%s of a protocol is rejected', async (_, predicate, message) => {
    const property = untyped('invariant', 'p', predicate);
    await expect(checked(nodes, [property], engine)).rejects.toThrow(message);
  });

  const ofNode = (expression: string) => untyped('each', 'node', reads(expression));

  test.each([
    ['total', shelf, reads('!(a.total > 2)')],
    ['a', shelf, reads('!(a.seen.a > 0)')],
    ['trem', shelf, reads('!(a.log.last()?.trem > 0)')],
    ['index', shelf, reads('!(a.log.last()?.index > 0)')],
    ['term', nodes, reads('[...a.node].every((one) => !(one.term > 0))')],
    ['cuont', shelf, reads('!(a.cuont > 2)')],
    ['counts', shelf, reads("(a.counts ?? '') === ''")],
    ['nodes', nodes, reads('!(a.nodes?.size > 0)')],
    ['isup', nodes, reads('!b.isup')],
    ['crashes', nodes, reads('!(b.faults.crashes > 0)')],
    ['trem', nodes, ofNode('!(a.trem > 2)')],
    ['trem', nodes, reads('a.node.every((one) => !(one.trem > 0))')],
    ['nubmer', nodes, reads('!(b.inFlight.first()?.message.nubmer > 0)')],
    ['reslut', nodes, ofNode("!('reslut' in a)")],
  ])('the unknown field %s is named', async (field, model, predicate) => {
    const result = await checked(model, [untyped('invariant', 'p', predicate)], engine);
    expect(result.outcome).toBe('holds');
    expect(subjectsOf('unknown-field', result)).toEqual([`${field} in p`]);
  });

  test.each(["a.result !== 'lost'", 'a.fault === undefined', "!('error' in a)"])(
    'an optional field may be read: %s',
    async (expression) => {
      const result = await checked(nodes, [untyped('invariant', 'p', ofNode(expression))], engine);
      expect(subjectsOf('unknown-field', result)).toEqual([]);
    },
  );

  test('an unknown field is named if it causes a violation, but not in a property that is undecided', async () => {
    const properties = [
      untyped('invariant', 'violated', ofNode('a.term < 1 || a.trem > 0')),
      untyped('invariant', 'open', ofNode("a.queu !== 'lost'")),
    ];
    const result = await checked(nodes, properties, engine);
    expect(result.properties).toMatchObject([{ status: 'violated' }, { status: 'undecided' }]);
    expect(subjectsOf('unknown-field', result)).toEqual(['trem in violated']);
  });
});

test('a process that is looked up by its name', async () => {
  const property = untyped('invariant', 'p', reads("!(a.node.get('node')?.term > 0)"));
  await expect(checked(nodes, [property])).rejects.toThrow(
    '"node" from a Map whose keys are process ids, not names',
  );
});

/** A protocol with an action that no compiler has seen. */
const clerks = (action: string) => {
  const { protocol, step } = untyped('vocabulary');
  const clerk = {
    initial: (context: api.Context) => ({ guests: List(context.all('guest')) }),
    initialTimers: { nap: 1 },
    timers: { nap: (local: unknown) => step(local) },
    actions: { act: (local: unknown, context: unknown) => reads(action)(local, context) },
  };
  const roles = {
    clerk: { count: 2, role: clerk },
    guest: { count: 2, role: { initial: () => 0 } },
    host: { count: 1, role: { initial: () => 0 } },
  };
  return protocol({ name: 'clerks', roles: () => roles });
};

describe.each(['fast', 'reference'] as const)('names that do not exist, engine %s', (engine) => {
  test.each([
    ["b.all('guests').length > 2 && null", 'There is no role named "guests". Did you mean guest?'],
    ["!b.isRunning('map') && null", 'There is no timer named "map". Did you mean nap?'],
    ["b.remaining('napp') > 0 && null", 'There is no timer named "napp". Did you mean nap?'],
    ["a.guests.includes('guest-1') && null", '"guest-1" from a collection of process ids'],
    ['!a.guests.isEmpty && null', 'reads isEmpty without calling it'],
    ['a.guests.some((one) => { one === b.self; }) && null', 'a callback that returns nothing'],
    ["b.all('guest').size > 1 && null", '"size" of an array'],
    ['!(a.guests.count > 2) && null', 'reads count without calling it'],
  ])('%s is rejected', async (action, message) => {
    await expect(checked(clerks(action), [], engine)).rejects.toThrow(message);
  });

  test.each([
    // There may be such a timer or role with other parameters.
    "b.all('observer').length > 0 && null",
    "!b.isRunning('lease') && null",
    "String(b.self) === 'clerk-1' && null",
    'a.guests.map((_, at) => a.guests.take(at)).sort().size > 9 && null',
    '!a.guests.isEmpty() && a.guests.first() !== b.self && a.guests.some((one) => { return one === b.self; }) && null',
    'a.guests.some((one) => { if (one === b.self) throw one; }) && null',
  ])('%s is accepted', async (action) => {
    expect(await checked(clerks(action), [], engine)).toMatchObject({ outcome: 'holds' });
  });
});

test.each([
  ['!(a.node > 2)', 'an instance of Map as a number'],
  ['!a.node.has({ name: 1 })', 'an object with name from a Map, which compares objects'],
])('%s is rejected', async (expression, message) => {
  const property = untyped('invariant', 'p', reads(expression));
  await expect(checked(nodes, [property])).rejects.toThrow(message);
});

test('fields of a message that are read of its envelope', async () => {
  const property = untyped(
    'invariant',
    'p',
    reads("!b.inFlight.some((one) => one.kind === 'pong')"),
  );
  await expect(checked(nodes, [property])).rejects.toThrow('"kind" of a message in flight');
});

test('a misspelt field in an action, and in the trigger of a liveness property', async () => {
  const stops = system({
    name: 'stops',
    define: () =>
      untyped(
        'behaviour',
        { n: 0, stopped: false },
        { up: reads('!a.stoped && a.n < 3 && { n: a.n + 1 }') },
      ),
  });
  expect(subjectsOf('unknown-field', await checked(stops, []))).toEqual(['stoped in up']);
  const follows = untyped('leadsTo', 'p', reads('a.cuont > 2'), reads('a.count > 3'));
  expect(subjectsOf('unknown-field', await checked(shelf, [follows]))).toEqual(['cuont in p']);
});

test('a misspelt field in an observer of the history', async () => {
  const observed = untyped('observe', nodes, {
    initial: 0,
    note: { node: reads("b.trem === 3 ? 'third' : undefined") },
    record: reads('a + 1'),
  });
  expect(subjectsOf('unknown-field', await checked(observed, []))).toEqual([
    'trem in history note of role node',
  ]);
});

test('libraries and built-in functions may test the type of a value', async () => {
  const ask = "JSON.stringify(a).length > 0 && !('then' in a) && a.log.concat(a.log).size < 9";
  const { outcome } = await checked(shelf, [untyped('invariant', 'p', reads(ask))]);
  expect(outcome).toBe('holds');
});
