// Correct models whose searches do not finish, and which a smaller size or another network would break.

import { List } from 'immutable';
import {
  behaviour,
  each,
  forEach,
  inEveryOrder,
  integer,
  invariant,
  reachable,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';

const about = 'a correct design';

/** Any two quorums of three among five voters intersect. An unrelated counter makes the state space infinite. */
export function votes(fields: object) {
  const model = system({
    name: 'votes',
    parameters: { quorum: integer(3, { from: 1, to: 5 }) },
    define: ({ quorum }) => {
      const ballots = List(['', '', '', '', '']);
      const isChosen = (all: List<string>, value: string) =>
        all.count((ballot) => ballot === value) >= quorum;
      return behaviour(
        { ballots, chosen: 0, polls: 0 },
        {
          vote: ({ ballots }) =>
            ballots.includes('') &&
            ['a', 'b'].map((value) => {
              const next = ballots.set(ballots.indexOf(''), value);
              const chosen = Number(isChosen(next, 'a')) + Number(isChosen(next, 'b'));
              return { ballots: next, chosen };
            }),
          poll: ({ polls }) => ({ polls: polls + 1 }),
        },
      );
    },
  });
  return spec(model, {
    about,
    properties: [
      invariant('one value is chosen', ({ chosen }) => chosen <= 1),
      reachable('a value is chosen', ({ chosen }) => chosen === 1),
    ],
    ...fields,
  });
}

/** The server may grant a lease again after `timeout` ticks, which is safe if that is longer than the lease. */
export const leases = spec(
  system({
    name: 'leases',
    parameters: {
      lease: integer(750, { from: 1, to: 2000 }),
      timeout: integer(1000, { from: 1, to: 2000 }),
    },
    define: ({ lease, timeout }) =>
      behaviour(
        { left: List([-1, -1]), wait: 0 },
        {
          grant: forEach(
            [0, 1],
            ({ left, wait }, client) =>
              wait === 0 && { left: left.set(client, lease), wait: timeout },
          ),
          tick: ({ left, wait }) => ({
            left: left.map((ticks) => Math.max(-1, ticks - 1)),
            wait: Math.max(0, wait - 1),
          }),
        },
      ),
  }),
  { about, properties: [invariant('one holder', ({ left }) => left.includes(-1))] },
);

const beats = vocabulary<{ kind: 'beat' }, 'worker' | 'monitor', 'beat' | 'check'>();

/** The monitor suspects nobody if its timeout spans two heartbeats, one of which may be lost. */
export const heartbeats = spec(
  beats.protocol({
    name: 'heartbeats',
    parameters: {
      workers: integer(5, { from: 1, to: 9 }),
      timeout: integer(5, { from: 1, to: 9 }),
    },
    roles: ({ workers, timeout }) => {
      const { role, step, send, start } = beats;
      const worker = role<number>({
        initial: () => step(0, start('beat', 2)),
        timers: { beat: (me) => step(me, send('monitor', { kind: 'beat' }), start('beat', 2)) },
      });
      const monitor = role<{ heard: number; suspects: boolean }>({
        initial: () => step({ heard: 0, suspects: false }, start('check', timeout)),
        on: { beat: (me) => step({ ...me, heard: me.heard + 1 }) },
        timers: {
          check: ({ heard }) =>
            step({ heard: 0, suspects: heard < workers }, start('check', timeout)),
        },
      });
      return { worker: { count: workers, role: worker }, monitor: { count: 1, role: monitor } };
    },
  }),
  {
    about,
    synchronous: true,
    faults: { loss: 1 },
    properties: [
      invariant(
        'nobody is suspected',
        each('monitor', ({ suspects }) => !suspects),
      ),
    ],
  },
);

/** It has 3 ** (2f + 1) states. Its assumption lets f fall to 1 only after the quorum has fallen. */
export function replicas() {
  const { role, protocol, step } = vocabulary<{ kind: 'none' }, 'replica'>();
  const replica = role({
    initial: () => 0,
    actions: { advance: (phase) => phase < 2 && step(phase + 1) },
  });
  const model = protocol({
    name: 'replicas',
    parameters: { f: integer(4, { from: 0, to: 9 }), quorum: integer(5, { from: 1, to: 9 }) },
    roles: ({ f }) => ({ replica: { count: 2 * f + 1, role: replica } }),
  });
  return spec(model, {
    about,
    assume: ({ f, quorum }) => Math.max(2, f) < quorum && quorum <= 2 * f + 1,
    properties: [
      invariant(
        'three phases',
        each('replica', (phase) => phase <= 2),
      ),
    ],
  });
}

/** Merging two equal clicks would lose one. */
export function clicks(fields: object) {
  const { role, protocol, step, send } = vocabulary<{ kind: 'click' }, 'page' | 'counter'>();
  const page = role({
    initial: () => ({ clicks: 0 }),
    actions: {
      click: ({ clicks }) => step({ clicks: clicks + 1 }, send('counter', { kind: 'click' })),
    },
  });
  const counter = role({
    initial: () => ({ total: 0 }),
    on: { click: ({ total }) => step({ total: total + 1 }) },
  });
  const roles = () => ({ page: { count: 1, role: page }, counter: { count: 1, role: counter } });
  return spec(protocol({ name: 'clicks', roles }), {
    about,
    properties: [
      invariant(
        'at rest, both counts agree',
        ({ page, counter }, { inFlight }) =>
          !inFlight.isEmpty() || page.first()?.clicks === counter.first()?.total,
      ),
    ],
    ...fields,
  });
}

class Store {
  readonly files: Record<string, number> = {};

  async put(path: string, content: number) {
    this.files[path] = content;
  }
}

const writer =
  (name: string) =>
  async ({ store }: { store: Pick<Store, 'put'> }) => {
    for (let file = 0; file < 5; file++) await store.put(`${name}-${file}`, file);
  };

/** The order of the store's keys keeps all interleavings apart. */
export const writers = spec(
  inEveryOrder({
    name: 'writers',
    world: { store: new Store() },
    tasks: { a: writer('a'), b: writer('b'), c: writer('c') },
  }),
  {
    about,
    properties: [invariant('15 files', ({ store }) => Object.keys(store.files).length <= 15)],
  },
);

/** It has 11³ = 1,331 states. */
export const cube = spec(
  system({
    name: 'cube',
    define: () =>
      behaviour(
        { a: 0, b: 0, c: 0 },
        {
          a: ({ a }) => a < 10 && { a: a + 1 },
          b: ({ b }) => b < 10 && { b: b + 1 },
          c: ({ c }) => c < 10 && { c: c + 1 },
        },
      ),
  }),
  { about, properties: [invariant('small', ({ a, b, c }) => a + b + c <= 30)] },
);
