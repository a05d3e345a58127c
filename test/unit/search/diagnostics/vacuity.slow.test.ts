import { Set } from 'immutable';
import { expect, test } from 'vitest';
import {
  atMostOverall,
  behaviour,
  deadlockFree,
  each,
  eachPair,
  eachStep,
  eventually,
  invariant,
  leadsTo,
  reachable,
  remember,
  type Spec,
  type SubjectOf,
  spec,
  stepInvariant,
  system,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { EngineName } from '../../../../checker/search/engine/result.ts';
import { run } from '../../commands/cli/fake-io.ts';
import { subjectsOf } from './subjects.ts';

type Ring = { readonly kind: 'ring' };
type Name = 'ringer' | 'sleeper' | 'visitor';
const { role, protocol, step } = vocabulary<Ring, Name>();

/** One process rings, two ignore it, and a third role has no process. */
const house = protocol({
  name: 'house',
  roles: () => ({
    ringer: {
      count: 1,
      role: role<number>({ initial: () => 0, actions: { ring: (n) => n < 2 && step(n + 1) } }),
    },
    sleeper: {
      count: 2,
      role: role<string>({ initial: () => 'asleep', actions: { snore: (at) => step(at) } }),
    },
    visitor: { count: 0, role: role<number>({ initial: () => 0 }) },
  }),
});

const houseSpec: Spec = spec(house, {
  about: 'most properties speak of nothing that there is',
  properties: [
    invariant(
      'tested: each',
      each('ringer', (n) => n <= 2),
    ),
    invariant(
      'pair of who never change',
      eachPair('sleeper', (one, other) => one === other),
    ),
    invariant('tested: whole', ({ ringer, visitor }) => ringer.first() !== visitor.first()),
    invariant('whole of who never change', ({ visitor }) => visitor.size === 0),
    stepInvariant(
      'tested: step',
      eachStep('ringer', (before, after) => after > before),
    ),
    stepInvariant('tested: steps', (before, after) => !before.ringer.equals(after.ringer)),
    leadsTo(
      'tested: leads to',
      ({ ringer }) => ringer.every((n) => n === 1),
      each('ringer', (n) => n === 2),
      {
        fairness: weak('ring'),
      },
    ),
    invariant(
      'each of none',
      each('visitor', () => false),
    ),
    invariant(
      'pair of one',
      eachPair('ringer', () => false),
    ),
    stepInvariant(
      'step of none',
      eachStep('visitor', () => false),
    ),
    stepInvariant(
      'step of who never steps',
      eachStep('sleeper', () => false),
    ),
    eventually(
      'run of none',
      each('visitor', () => false),
    ),
    leadsTo(
      'no trigger',
      each('ringer', (n) => n === 3),
      each('ringer', () => false),
    ),
    leadsTo(
      'a trigger, and nobody to follow',
      () => true,
      each('visitor', () => false),
    ),
    deadlockFree('final for none', { final: each('visitor', () => false) }),
    deadlockFree('final everywhere', { final: () => true }),
    deadlockFree('never at rest', { final: ({ ringer }) => ringer.first() === 2 }),
  ],
});

const still: Spec = spec(
  system({ name: 'still', define: () => behaviour({ at: 0 }, { stay: ({ at }) => ({ at }) }) }),
  { about: 'nothing changes', properties: [stepInvariant('no step is right', () => false)] },
);

const untestedIn = async (of: Spec, engine: EngineName = 'fast') => {
  const { properties } = await checkConfiguration(configure(of), {
    ...{ engine, strategy: 'bfs', seed: 0, limits: {} },
  });
  return properties.flatMap(({ name, status, untested }) =>
    status === 'holds' && untested !== undefined ? [`${name}: ${untested}`] : [],
  );
};

test('a property that holds vacuously is marked', async () => {
  const untested = await untestedIn(houseSpec);
  expect(untested).toMatchInlineSnapshot(`
    [
      "pair of who never change: everything that it reads is the same in every state",
      "whole of who never change: everything that it reads is the same in every state",
      "each of none: role visitor has no process",
      "pair of one: role ringer has fewer than two processes",
      "step of none: no process of role visitor ever changes its state",
      "step of who never steps: no process of role sleeper ever changes its state",
      "run of none: role visitor has no process",
      "no trigger: its trigger never occurs",
      "a trigger, and nobody to follow: role visitor has no process",
      "final for none: role visitor has no process",
      "final everywhere: every state is final",
      "never at rest: every state allows a step, such as a periodic timer, so final is never tested",
    ]
  `);
  expect(await untestedIn(still)).toEqual(['no step is right: no transition changes the state']);
});

test('the reference engine marks the same properties, except for liveness and constants', async () => {
  const safe = (await untestedIn(houseSpec)).filter(
    (text) => !/^(run|no trigger|a trigger|pair of who|whole of who)/.test(text),
  );
  expect(await untestedIn(houseSpec, 'reference')).toEqual(safe);
});

test('the report says so', async () => {
  const { code, out } = await run(['check', 'still', '--details'], [still]);
  expect(code).toBe(1);
  expect(out).toContain('"no step is right" holds vacuously: no transition changes');
  expect(out).toContain('! holds vacuously  no step is right\n');
});

const climb = system({
  name: 'climb',
  define: () => behaviour({ height: 0 }, { up: ({ height }) => ({ height: height + 1 }) }),
});

/** A spec with two witnesses beyond its bound. */
const climbSpec: Spec = spec(climb, {
  about: 'a climber in the fog',
  properties: [
    invariant('never falls below the start', ({ height }) => height >= 0),
    reachable('the hut', ({ height }) => height === 2),
    reachable('the ridge', ({ height }) => height === 5),
    reachable('the top', ({ height }) => height === 9),
  ],
  bounds: { most: atMostOverall(4, ({ height }) => height) },
});

test('if only witnesses are missing, the properties hold', async () => {
  const asDeclared = await run(['check', 'climb'], [climbSpec]);
  expect(asDeclared.code).toBe(1);
  expect(asDeclared.out).toContain('UNTESTED  climb  2 witnesses not reached\n');
  expect(asDeclared.out).toContain('"the top" is unreachable');
  expect(asDeclared.out).not.toContain('every witness');
  expect((await run(['check', 'climb', '--set', 'most=4'], [climbSpec])).code).toBe(1);
});

const limit = 3;
const counting = spec(
  system({
    name: 'counting',
    define: () => behaviour({ at: 0 }, { go: ({ at }) => at < limit && { at: at + 1 } }),
  }),
  {
    about: 'properties of nothing',
    properties: [
      invariant('of a constant', () => limit < 4),
      invariant('of a field', ({ at }) => at < 4),
      invariant('of all fields', (state) => Object.keys(state).length === 1),
    ],
  },
);

test.each(['fast', 'plain', 'reference'] as const)(
  'the %s engine marks a property that reads nothing of the state',
  async (engine) => {
    const untested = await untestedIn(counting, engine);
    expect(untested).toEqual(['of a constant: it reads nothing of the state']);
  },
);

const walkers = vocabulary<{ readonly kind: 'go' }, 'walker'>();
const walker = walkers.role<number>({
  initial: () => 0,
  actions: { go: (at) => at < limit && walkers.step(at + 1) },
});
const walk = spec(
  walkers.protocol({ name: 'walk', roles: () => ({ walker: { count: 1, role: walker } }) }),
  {
    about: 'properties of nothing',
    properties: [
      invariant(
        'of a process that is ignored',
        each('walker', () => limit < 4),
      ),
      invariant(
        'of a process',
        each('walker', (at) => at < 4),
      ),
      invariant('of the world', (_, { inFlight }) => inFlight.isEmpty()),
      stepInvariant('of a step that is ignored', () => limit < 4),
      stepInvariant('of a step', (before, after) => before.walker !== after.walker),
    ],
  },
);

test('a property of a process or a step may read nothing, too', async () => {
  expect(await untestedIn(walk)).toEqual([
    'of a process that is ignored: it reads nothing of the state',
    'of the world: everything that it reads is the same in every state',
    'of a step that is ignored: it reads nothing of the state',
  ]);
});

const shopping = vocabulary<{ readonly kind: 'buy' }, 'shop' | 'client'>();
const shop = shopping.role<number>({
  initial: () => 0,
  on: { buy: (sold) => shopping.step(sold + 1) },
  recover: (sold) => shopping.step(sold),
});
const client = shopping.role<'idle' | 'asked'>({
  initial: () => 'idle',
  actions: {
    buy: (at, { all }) =>
      at === 'idle' && shopping.step('asked', shopping.sendAll(all('shop'), { kind: 'buy' })),
  },
});
const market = remember(
  shopping.protocol({
    name: 'market',
    roles: () => ({ shop: { count: 1, role: shop }, client: { count: 2, role: client } }),
  }),
  {
    facts: { sales: Set<number>(), refunds: Set<number>() },
    // Nobody gives money back.
    by: { shop: (_, after) => (after < 0 ? { refunds: after } : { sales: after }) },
  },
);
const marketSpec = (restart: number): Spec =>
  spec(market, {
    about: 'a shop that forgets nothing',
    faults: { crash: 1, restart },
    properties: [
      invariant('refunds are small', (_, { history }) => history.refunds.every((one) => one < 5)),
      invariant('sales are few', (_, { history }) => history.sales.every((one) => one < 5)),
      reachable('somebody can buy', ({ client }) => client.some((at) => at === 'idle')),
      reachable('somebody has bought', ({ client }) => client.some((at) => at === 'asked')),
    ],
  });

test('a property of facts that no execution records is marked', async () => {
  expect(await untestedIn(marketSpec(0))).toEqual([
    'refunds are small: everything that it reads is the same in every state',
  ]);
});

test('a witness that needs no step is named, and a recovery without restarts', async () => {
  const reportOf = async (restart: number) =>
    JSON.parse((await run(['check', 'market', '--format', 'json'], [marketSpec(restart)])).out);
  const report = await reportOf(0);
  expect(subjectsOf('action-never-taken', report)).toEqual(['restart']);
  expect(subjectsOf('trivial-witness', report)).toEqual(['somebody can buy']);
  expect(subjectsOf('action-never-taken', await reportOf(1))).toEqual([]);
});

test('a liveness property that never waits for its goal is vacuous', async () => {
  const { role, protocol, step } = vocabulary<never, 'node'>();
  const node = role<number>({ initial: () => 0, actions: { up: (n) => n < 2 && step(n + 1) } });
  const nodes = protocol({ name: 'nodes', roles: () => ({ node: { count: 2, role: node } }) });
  type Nodes = SubjectOf<typeof nodes>;
  const fair = { fairness: weak('up') };
  const is = (value: number) => each<Nodes, 'node'>('node', (n) => n === value);
  const atLeast = (value: number) => each<Nodes, 'node'>('node', (n) => n >= value);
  const has = (value: number) => (view: Nodes['view']) => view.node.includes(value);
  const ahead = (by: number) => eachPair<Nodes, 'node'>('node', (a, b) => a - b >= by);
  const one = spec(nodes, {
    about: '',
    properties: [
      leadsTo('states', has(1), ({ node }) => node.some((n) => n > 0), fair),
      leadsTo('states wait', has(1), has(2), fair),
      leadsTo('each', is(1), atLeast(1), fair),
      leadsTo('each waits', is(1), is(2), fair),
      leadsTo('mixed', is(1), has(1), fair),
      leadsTo('mixed waits', has(1), atLeast(1), fair),
      leadsTo('pairs', ahead(2), ahead(1), fair),
      eventually('at once', is(0), fair),
      eventually('later', is(2), fair),
    ],
  });
  const vacuous = ['states', 'each', 'mixed', 'pairs', 'at once'];
  expect((await untestedIn(one)).map((text) => text.split(':')[0])).toEqual(vacuous);
});
