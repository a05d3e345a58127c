import { List } from 'immutable';
import { expect, test } from 'vitest';
import {
  each,
  eachPair,
  formula,
  integer,
  invariant,
  leadsTo,
  messagesInFlight,
  reachable,
  spec,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { confirmedFindings } from '../../../../checker/search/engine/evidence.ts';
import { searching } from '../../../oracles/reference/agreement.ts';
import { subjectsOf } from './subjects.ts';
import {
  checked,
  ENGINES,
  type Message,
  protocol,
  role,
  send,
  start,
  step,
  worker,
  workers,
} from './workers.ts';

test.each(ENGINES)('engine %s: steps that are created but not returned', async (engine) => {
  const dropping = role<number>({
    initial: () => 0,
    initialTimers: { nap: 1 },
    actions: {
      go: (at, { self }) => at === 0 && step(1, send(self, { kind: 'go' }), start('nap', 1)),
      each: (at, { all }) => {
        if (at === 1) for (const _ of all('worker')) step(5);
        return false;
      },
      empty: (at) => at === 1 && [1, 2].flatMap((next) => (step(next) ? [] : [])),
      filtered: (at) => [step(1 - at)].filter(({ next }) => next === 1),
      mapped: (at, { all }) =>
        at === 1 &&
        all('worker').map((): never => {
          step(5);
          return undefined as never;
        }),
    },
    on: {
      go: (at) => {
        if (at > 0) step(7);
        return undefined;
      },
    },
    timers: {
      nap: (at) => {
        step(at + 1);
        return null;
      },
    },
  });
  const of = spec(
    protocol({ name: 'dropping', roles: () => ({ worker: { count: 1, role: dropping } }) }),
    { about: '', properties: [] },
  );
  expect(subjectsOf('unused-step', await checked(of, engine))).toEqual(
    ['each', 'empty', 'go', 'mapped', 'nap'].map((name) => `worker ${name}`),
  );
});

const late: Message = { kind: 'late' };

/** Makes a step in a helper, and returns another. */
const advance = (at: number) => {
  if (at === 1) step(5);
  return step(1 - at);
};

const ignoring = role<number>({
  initial: () => 0,
  actions: {
    byHelper: (at) => advance(at),
    forgotten: (at) => {
      if (at === 1) step(5);
      return step(1 - at);
    },
    ofSeveral: (at) => {
      if (at === 1) step(5);
      return [step(1 - at), step(0)];
    },
    // A List is another one after push.
    lists: (at) => {
      const steps = List([step(1 - at)]);
      steps.push(step(5));
      return steps.toArray();
    },
    ofEach: (at, { all }) => {
      all('worker').forEach((one) => void step(5, send(one, late)));
      return step(1 - at);
    },
    shortened: (at) => {
      at === 1 && step(5);
      return step(1 - at);
    },
    unsent: (at, { self }) => {
      if (at === 1) send(self, late);
      return step(1 - at);
    },
    unsentToAll(at, { all }) {
      for (const one of all('worker')) send(one, late);
      all('worker').map((one) => send(one, late));
      return at === 1 && step(0);
    },
    withoutStep: (_, { self }) => {
      send(self, late);
      return false;
    },
  },
});
/** What it makes and does not return in one state it returns in another. */
const choosing = role<number>({
  initial: () => 0,
  actions: {
    // Each makes more than it returns, for which it may have a reason.
    made: (at, { self }) => {
      const [more, less] = [step(1, send(self, late)), step(0)];
      return at === 0 ? more : less;
    },
    first: (at) => [at === 0 && step(1), step(0)].find(Boolean),
    ofOther: (at, { self }) => {
      const first = step(1 - at, send(self, late));
      return step(first.next, first.sends);
    },
    collected: (at, { all }) => {
      const sends = [];
      for (const one of all('worker')) sends.push(send(one, late));
      return step(1 - at, sends.slice(0, at));
    },
    changed: (at) => {
      let next = step(at);
      if (at === 0) next = step(1);
      return next;
    },
    unsent: (at, { self }) => {
      const reply = send(self, late);
      return at === 1 ? step(0, reply) : step(1);
    },
  },
  on: { late: (at) => step(at) },
});

test.each(ENGINES)('engine %s: a step or a message that is never used', async (engine) => {
  const unusedIn = async (tested: typeof ignoring) => {
    const roles = () => ({ worker: { count: 1, role: tested } });
    const of = spec(protocol({ name: 'ignoring', roles }), {
      about: '',
      equalMessages: 'merged',
      properties: [],
    });
    const result = await checked(of, engine);
    return [subjectsOf('unused-step', result), subjectsOf('unsent-message', result)];
  };
  expect(await unusedIn(ignoring)).toEqual([
    ['byHelper', 'forgotten', 'lists', 'ofEach', 'ofSeveral', 'shortened'].map(
      (name) => `worker ${name}`,
    ),
    ['unsent', 'unsentToAll', 'withoutStep'].map((name) => `worker ${name}`),
  ]);
  expect(await unusedIn(choosing)).toEqual([[], []]);
});

test('a step that only another scope needs', async () => {
  const tired = role<number>({
    initial: () => 0,
    actions: {
      run: (at, { all }) => {
        const rest = step(0);
        return at === 0 || all('worker').length < 2 ? step(1) : rest;
      },
    },
  });
  const model = protocol({
    name: 'tired',
    parameters: { workers: integer(1, { from: 1, to: 2 }) },
    roles: ({ workers }) => ({ worker: { count: workers, role: tired } }),
  });
  const scopes = { one: { workers: 1 }, two: { workers: 2 } };
  const of = spec(model, { about: '', properties: [], scopes });
  const [one, two] = await Promise.all(
    ['one', 'two'].map((scope) => checkConfiguration(configure(of, { scope }), searching('bfs'))),
  );
  expect(subjectsOf('unused-step', one!)).toEqual(['worker run']);
  expect(confirmedFindings([one!, two!])).toEqual([]);
});

test.each(ENGINES)(
  "engine %s: a property that reads inFlight with ignored: 'kept'",
  async (engine) => {
    const sender = role<number>({
      initial: () => 0,
      actions: { send: (at, { self }) => at < 2 && step(at + 1, send(self, { kind: 'late' })) },
      on: { late: () => false },
    });
    const model = protocol({
      name: 'sender',
      roles: () => ({ worker: { count: 1, role: sender } }),
    });
    const isSettled = ({ inFlight }: { readonly inFlight: List<unknown> }) => inFlight.isEmpty();
    const of = spec(model, {
      about: '',
      ignored: 'kept',
      properties: [
        invariant(
          'by a helper, in one state',
          ({ worker }, world) => worker.every((at) => at < 2) || !isSettled(world),
        ),
        invariant(
          'for each',
          each('worker', (at, { world }) => at < 2 || world.inFlight.size > 0),
        ),
        invariant(
          'for each two',
          eachPair('worker', (_, __, { world }) => world.inFlight.size > 0),
        ),
        reachable('a witness', (_, { inFlight }) => inFlight.size === 2),
        invariant('of nothing in flight', ({ worker }, { isUp }) =>
          worker.every((_, id) => isUp(id)),
        ),
      ],
    });
    expect(subjectsOf('kept-messages-in-property', await checked(of, engine))).toEqual([
      'a witness',
      'by a helper, in one state',
      'for each',
    ]);
  },
);

test.each(ENGINES)(
  'engine %s: a witness names the processes that reached it, unless a pair is the whole role',
  async (engine) => {
    const three = protocol({
      name: 'three',
      roles: () => ({ worker: { count: 3, role: worker } }),
    });
    const specOf = (of: typeof workers) =>
      spec(of, {
        about: '',
        properties: [
          reachable(
            'each runs',
            each('worker', (at) => at === 'ran'),
          ),
          reachable(
            'each two run',
            eachPair('worker', (one, other) => one === 'ran' && other === 'ran'),
          ),
          reachable('all run', ({ worker }) => worker.every((at) => at === 'ran')),
        ],
      });
    const by = async (of: typeof workers) =>
      (await checked(specOf(of), engine)).properties.map((one) => one.by);
    expect(await by(three)).toEqual(['worker-1', 'worker-1 and worker-2', undefined]);
    expect(await by(workers)).toEqual(['worker-1', undefined, undefined]);
  },
);

test.each(ENGINES)("engine %s: a bound that messages fill with ignored: 'kept'", async (engine) => {
  const sender = role<number>({
    initial: () => 0,
    actions: {
      send: (at, { self }) => at < 3 && step(at + 1, send(self, at < 2 ? late : { kind: 'go' })),
    },
    on: { late: () => false, go: () => step(9) },
  });
  const model = protocol({
    name: 'sender',
    roles: () => ({ worker: { count: 1, role: sender } }),
  });
  const filledWith = async (most: number, ignored: 'kept' | 'received') => {
    const bounds = { most: messagesInFlight(most) };
    const of = spec(model, { about: '', ignored, properties: [], bounds });
    return subjectsOf('kept-messages-fill-bound', await checked(of, engine));
  };
  expect(await filledWith(2, 'kept')).toEqual(['most']);
  expect(await filledWith(3, 'kept')).toEqual([]);
  expect(await filledWith(2, 'received')).toEqual([]);
});

test("liveness that reads inFlight with ignored: 'kept'", async () => {
  const of = spec(workers, {
    about: '',
    ignored: 'kept',
    properties: [
      leadsTo(
        'leads to',
        (_, { inFlight }) => !inFlight.isEmpty(),
        () => true,
      ),
      formula('formula', ({ always }) => always((_, { inFlight }) => inFlight.isEmpty())),
    ],
  });
  expect(subjectsOf('kept-messages-in-property', await checked(of, 'fast'))).toEqual([
    'formula',
    'leads to',
  ]);
});
