import { List, Map, Record } from 'immutable';
import { describe, expect, test } from 'vitest';
import * as api from '../../checker/index.ts';
import { configure } from '../../checker/language/spec/configuration.ts';
import { check } from '../../checker/search/check.ts';
import type { EngineName } from '../../checker/search/engine/result.ts';
import { searching } from '../reference/agreement.ts';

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
  check(configure(untyped('spec', model, { about: '', properties })), searching('bfs', { engine }));

/** A predicate that no compiler has seen. */
const reads = (expression: string) => new Function('a', 'b', 'c', `return ${expression};`);

describe.each(['fast', 'reference'] as const)('with the engine %s', (engine) => {
  // Each predicate is true in every state, because what it reads is undefined.
  test.each([
    [
      '!(a.total > 2)',
      'property "p" reads "total", which is undefined in every state. There is no',
    ],
    ['!(a.cuont > 2)', 'Did you mean count?'],
    ['!(a.log.length > 2)', '"length" of a List of Immutable.js'],
    ['!(a.log[0] > 2)', '"0" of a List of Immutable.js'],
    ['!(a.log.filter(() => true).length > 2)', '"length" of a List of Immutable.js'],
    ['!(a.seen.a > 0)', '"a" of a Map of Immutable.js'],
    [
      '!(a.log.last()?.trem > 0)',
      'a field that a Record does not have. There is no field named "trem"',
    ],
  ])('%s of a plain system is refused', async (expression, message) => {
    const property = untyped('invariant', 'p', reads(expression));
    await expect(checked(shelf, [property], engine)).rejects.toThrow(message);
  });

  test.each([
    ['a role', reads('!(a.nodes?.size > 0)'), 'Did you mean node?'],
    ['a part of the world', reads('!(b.isup)'), 'Did you mean isUp?'],
    [
      'the size of an array',
      untyped('each', 'node', reads('!(a.queue.size > 2)')),
      '"size" of an array, which has no such field. Write length',
    ],
  ])('%s of a protocol is refused', async (_, predicate, message) => {
    const property = untyped('invariant', 'p', predicate);
    await expect(checked(nodes, [property], engine)).rejects.toThrow(message);
  });

  test('optional fields may be read; a property about one that no state has is untested', async () => {
    const { properties } = await checked(
      nodes,
      [
        untyped('invariant', 'result', untyped('each', 'node', reads("a.result !== 'lost'"))),
        untyped('invariant', 'fault', untyped('each', 'node', reads('a.fault === undefined'))),
      ],
      engine,
    );
    expect(properties.map(({ status, untested }) => [status, untested])).toEqual([
      ['holds', undefined],
      ['holds', 'it reads fault, a field that no value has'],
    ]);
  });
});

describe.each(['fast', 'reference'] as const)('optional fields, engine %s', (engine) => {
  // It may be an optional one that no run sets.
  test.each([
    [
      'a field of a process',
      untyped('invariant', 'p', untyped('each', 'node', reads('!(a.trem > 2)'))),
    ],
    [
      'in a step',
      untyped('stepInvariant', 'p', untyped('eachStep', 'node', reads('!(b.trem < 9)'))),
    ],
    ['of a map', untyped('invariant', 'p', reads('a.node.every((one) => !(one.trem > 0))'))],
  ])('%s with a name like another is undefined, and the property untested', async (_, property) => {
    const { properties } = await checked(nodes, [property], engine);
    expect(properties).toMatchObject([
      {
        status: 'holds',
        untested: 'it reads trem, a field that no value has (did you mean term?)',
      },
    ]);
  });

  test('a property that is false without an optional field is violated, and the field named', async () => {
    const property = untyped(
      'invariant',
      'p',
      untyped('each', 'node', reads('a.term < 3 || a.trem > 0')),
    );
    const { properties } = await checked(nodes, [property], engine);
    expect(properties).toMatchObject([
      {
        status: 'violated',
        notes: ['it reads trem, a field that no value has (did you mean term?).'],
      },
    ]);
  });

  test('of a property that a violation left open nothing is said: later values may have the field', async () => {
    const { properties } = await checked(
      nodes,
      [
        untyped('invariant', 'first', untyped('each', 'node', reads('a.term < 1'))),
        untyped('invariant', 'open', untyped('each', 'node', reads("a.reslut !== 'lost'"))),
      ],
      engine,
    );
    expect(properties).toMatchObject([{ status: 'violated' }, { status: 'undecided' }]);
    expect(properties[1]?.notes).toBeUndefined();
  });
});

test.each([
  [
    'a field of a message',
    nodes,
    '!(b.inFlight.first()?.message.nubmer > 0)',
    'it reads nubmer, a field that no value has (did you mean number?)',
  ],
  [
    'a field of a plain system',
    shelf,
    "(a.counts ?? '') === ''",
    'it reads counts, a field that no value has (did you mean count?)',
  ],
])('%s that may be missing, and is similar to another', async (_, model, expression, untested) => {
  const { outcome, properties } = await checked(model, [
    untyped('invariant', 'p', reads(expression)),
  ]);
  expect(outcome).toBe('holds');
  expect(properties).toMatchObject([{ status: 'holds', untested }]);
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
  ])('%s is refused', async (action, message) => {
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
  ['!(b.faults.crashes > 0)', 'Did you mean crash?'],
  ['!(a.node > 2)', 'an instance of Map as a number'],
  ['!a.node.has({ name: 1 })', 'an object with name from a Map, which compares objects'],
  ['[...a.node].every((one) => !(one.term > 0))', '"term" of an array'],
])('%s is refused', async (expression, message) => {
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

test('an id that is compared with the name of a process', async () => {
  const isNode = untyped('each', 'node', reads("(({ self }) => self !== 'node' || a.term < 1)(c)"));
  await expect(checked(nodes, [untyped('invariant', 'p', isNode)])).rejects.toThrow(
    "compares self !== 'node'",
  );
  const isSent = reads("!b.inFlight.some(({ from }) => from === 'clerk-2')");
  await expect(checked(clerks('null'), [untyped('invariant', 'p', isSent)])).rejects.toThrow(
    "compares from === 'clerk-2'",
  );
});

test('a text of the model may be called from, and be the name of a role', async () => {
  const isNoted = reads("[{ from: 'host' }].some(({ from }) => from === 'host')");
  const { outcome } = await checked(clerks('null'), [untyped('invariant', 'p', isNoted)]);
  expect(outcome).toBe('holds');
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
  await expect(checked(stops, [])).rejects.toThrow('function "up" reads "stoped"');
  const follows = untyped('leadsTo', 'p', reads('a.cuont > 2'), reads('a.count > 3'));
  await expect(checked(shelf, [follows])).rejects.toThrow('Did you mean count?');
});

test('a misspelt field in a note of the history', async () => {
  const observed = untyped('observe', nodes, {
    initial: 0,
    note: { node: reads("b.trem === 3 ? 'third' : undefined") },
    record: reads('a + 1'),
  });
  expect((await checked(observed, [])).notes).toEqual([
    'function "history note of role node" reads trem, a field that no value has (did you mean term?).',
  ]);
});

test.each(['fast', 'reference'] as const)('engine %s: whether there is a field', async (engine) => {
  const ofNodes = (text: string) =>
    untyped('invariant', text, untyped('each', 'node', reads(text)));
  const { properties } = await checked(
    nodes,
    [ofNodes("!('reslut' in a)"), ofNodes("!('error' in a)")],
    engine,
  );
  expect(properties.map(({ untested }) => untested)).toEqual([
    'it reads reslut, a field that no value has (did you mean result?)',
    undefined,
  ]);
});

test('libraries and functions of the language may ask what a value is', async () => {
  const ask = "JSON.stringify(a).length > 0 && !('then' in a) && a.log.concat(a.log).size < 9";
  const { outcome } = await checked(shelf, [untyped('invariant', 'p', reads(ask))]);
  expect(outcome).toBe('holds');
});

describe.each(['fast', 'reference'] as const)('texts, engine %s', (engine) => {
  const door = (turn: string) =>
    system({
      name: 'door',
      define: () => untyped('behaviour', { at: 'opened', locks: Map() }, { turn: reads(turn) }),
    });
  const turn = "a.at === 'opened' ? { at: 'closed' } : a.at === 'closed' && { at: 'opened' }";

  test('a property that compares with a misspelt one is untested', async () => {
    const says = (text: string) => untyped('invariant', text, reads(text));
    const { properties } = await checked(
      door(turn),
      [says("a.at !== 'close'"), says("a.at !== 'broken'"), says("typeof a.at !== 'close'")],
      engine,
    );
    expect(properties.map(({ untested }) => untested)).toEqual([
      'it compares with "close", a text that no value has (did you mean "closed"?)',
      undefined,
      undefined,
    ]);
  });

  test.each([
    [
      `a.at === 'close' ? null : ${turn}`,
      ['turn compares with "close", a text that no value has (did you mean "closed"?).'],
    ],
    // The model may use the word, though not with these parameters.
    [`a.at === 'close' ? { at: 'close' } : ${turn}`, []],
  ])('in the model: %s', async (text, notes) => {
    expect((await checked(door(text), [], engine)).notes).toEqual(notes);
  });
});
