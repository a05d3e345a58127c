// First drafts whose searches do not finish, each for another reason. Each takes further fields of its spec.

import { List, Map, Set } from 'immutable';
import {
  behaviour,
  forEach,
  integer,
  invariant,
  observe,
  type ProcessId,
  reachable,
  some,
  spec,
  system,
  vocabulary,
} from '../../../../../checker/index.ts';

type Message = { kind: 'ask'; term: number } | { kind: 'vote'; term: number };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'node'>();
const about = 'a first draft';

const elector = (maxTerm: number, resends = false) =>
  role({
    initial: () => ({ term: 0, votes: Set<ProcessId>() }),
    durable: ['term'],
    actions: {
      stand: ({ term }, { self, peers }) =>
        term < maxTerm &&
        step(
          { term: term + 1, votes: Set([self]) },
          sendAll(peers, { kind: 'ask', term: term + 1 }),
        ),
      resend: (me, { peers }) =>
        resends && me.votes.size === 1 && step(me, sendAll(peers, { kind: 'ask', term: me.term })),
    },
    on: {
      ask: (me, { from, term }) =>
        term > me.term && step({ term, votes: Set() }, send(from, { kind: 'vote', term })),
      vote: (me, { from, term }) => term === me.term && step({ ...me, votes: me.votes.add(from) }),
    },
  });

/** A witness that reads the network rules out a covering search. */
export function election(
  { nodes = 2, maxTerm = 1, resends = false, readsNetwork = true },
  fields: object,
) {
  const model = protocol({
    name: 'election',
    parameters: { nodes: integer(nodes, { from: 2, to: 9 }) },
    roles: ({ nodes }) => ({ node: { count: nodes, role: elector(maxTerm, resends) } }),
  });
  return spec(model, {
    about,
    properties: [
      reachable(
        'a node is elected',
        ({ node }, world) =>
          node.some(({ votes }) => votes.size > 1) && (!readsNetwork || world.inFlight.size >= 0),
      ),
    ],
    ...fields,
  });
}

/** With `hasFavourite`, the first worker stops early, so that the workers are not interchangeable. */
export function workers(fields: object, hasFavourite = false) {
  const worker = role({
    initial: () => 'a',
    actions: {
      work: (done, { self, all }) =>
        done.length < (hasFavourite && self === all('node')[0] ? 2 : 8) && step(`${done}a`),
    },
  });
  const roles = () => ({ node: { count: 4, role: worker, ...fields } });
  return spec(protocol({ name: 'workers', roles }), {
    about,
    properties: [
      // Reading the network rules out a covering search.
      reachable(
        'work is done',
        ({ node }, { inFlight }) => inFlight.isEmpty() && node.some((done) => done.length === 8),
      ),
    ],
  });
}

export function switches(fields: object) {
  const lamp = role({
    initial: () => 'off',
    actions: { flip: (is) => step(is === 'on' ? 'off' : 'on') },
  });
  const model = protocol({ name: 'switches', roles: () => ({ node: { count: 2, role: lamp } }) });
  const observed = observe(model, {
    initial: List<string>(),
    note: { node: (_, after) => after },
    record: (history, event: string) => history.push(event),
  });
  return spec(observed, {
    about,
    properties: [reachable('a lamp goes off', (_, { history }) => history.includes('off'))],
    ...fields,
  });
}

export function clocks(fields: object) {
  const model = system({
    name: 'clocks',
    define: () =>
      behaviour(
        {
          clock: Map([
            ['a', 0],
            ['b', 0],
          ]),
        },
        {
          advance: forEach(['a', 'b'], ({ clock }, id) => ({
            clock: clock.set(id, clock.get(id, 0) + 1),
          })),
        },
      ),
  });
  return spec(model, {
    about,
    properties: [reachable('both advance', ({ clock }) => clock.every((time) => time > 1))],
    ...fields,
  });
}

export function backoff(fields: object) {
  const client = role({
    initial: () => ({ delay: 100, phase: 0 }),
    actions: {
      retry: (me) => step({ ...me, delay: 2 * me.delay }),
      advance: (me) => me.phase < 3 && step({ ...me, phase: me.phase + 1 }),
    },
  });
  return spec(protocol({ name: 'backoff', roles: () => ({ node: { count: 2, role: client } }) }), {
    about,
    properties: [
      reachable(
        'three retries',
        some('node', ({ delay }) => delay === 800),
      ),
    ],
    ...fields,
  });
}

export function forwarding(fields: object) {
  const relays = vocabulary<{ kind: 'get'; hops: number }, 'node'>();
  const relay = relays.role<boolean>({
    initial: ({ peers }) => relays.step(false, relays.sendAll(peers, { kind: 'get', hops: 0 })),
    on: {
      get: (_, { from, hops }) =>
        relays.step(hops > 1, relays.send(from, { kind: 'get', hops: hops + 1 })),
    },
  });
  const roles = () => ({ node: { count: 2, role: relay } });
  return spec(relays.protocol({ name: 'forwarding', roles }), {
    about,
    properties: [
      reachable(
        'two hops',
        some('node', (isFar) => isFar),
      ),
    ],
    ...fields,
  });
}

export const meter = spec(
  system({
    name: 'meter',
    define: () =>
      behaviour(
        { used: 0, billed: 0 },
        { use: ({ used, billed }) => ({ used: used + 1, billed: billed + 1 }) },
      ),
  }),
  { about, properties: [invariant('all is billed', ({ used, billed }) => used === billed)] },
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
