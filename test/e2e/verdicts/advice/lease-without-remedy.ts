// A leader serves reads from a lease, and followers refuse to vote while they remember a heartbeat. No timer is periodic.

import { Set } from 'immutable';
import {
  atMost,
  invariant,
  type ProcessId,
  reachable,
  rulebook,
  some,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';

type Message =
  | { kind: 'ask'; term: number }
  | { kind: 'vote'; term: number }
  | { kind: 'beat'; term: number; round: number }
  | { kind: 'ack'; term: number; round: number };
type Node = {
  term: number;
  is: 'follower' | 'candidate' | 'leader';
  votes: Set<ProcessId>;
  round: number;
  leased: boolean;
};
const { role, protocol, step, send, sendAll, start, stop } = vocabulary<
  Message,
  'node',
  'lease' | 'loyal'
>();

const rules = rulebook({ waitsAfterRestart: () => true });
const follower = (term: number): Node => ({
  term,
  is: 'follower',
  votes: Set(),
  round: 0,
  leased: false,
});

const node = role<Node>({
  initial: () => follower(0),
  durable: ['term'],
  recover: (me) => step(me, rules.waitsAfterRestart() && start('loyal', 3)),
  actions: {
    stand: (me, { self, peers, isRunning }) =>
      me.is !== 'leader' &&
      !isRunning('loyal') &&
      step(
        { ...follower(me.term + 1), is: 'candidate', votes: Set([self]) },
        sendAll(peers, { kind: 'ask', term: me.term + 1 }),
      ),
    heartbeat: (me, { peers, isRunning }) =>
      me.is === 'leader' &&
      !isRunning('lease') &&
      step(
        { ...me, round: me.round + 1, leased: false },
        start('lease', 2),
        sendAll(peers, { kind: 'beat', term: me.term, round: me.round + 1 }),
      ),
  },
  timers: { lease: (me) => step({ ...me, leased: false }), loyal: () => false },
  on: {
    ask: (me, { from, term }, { isRunning }) =>
      term > me.term &&
      !isRunning('loyal') &&
      step(follower(term), stop('lease'), send(from, { kind: 'vote', term })),
    vote: (me, { term }) =>
      me.is === 'candidate' && term === me.term && step({ ...me, is: 'leader', votes: Set() }),
    beat: (me, { from, term, round }) =>
      term >= me.term &&
      step(
        follower(term),
        stop('lease'),
        start('loyal', 3),
        send(from, { kind: 'ack', term, round }),
      ),
    ack: (me, { term, round }, { isRunning }) =>
      me.is === 'leader' &&
      term === me.term &&
      round === me.round &&
      isRunning('lease') &&
      step({ ...me, leased: true }),
  },
});

const model = protocol({
  name: 'lease-without-remedy',
  rules,
  roles: () => ({ node: { count: 3, role: node, symmetric: true } }),
});

export const leaseRead = spec(model, {
  about: 'a leader with a lease is the only leader',
  faults: { crash: 1, restart: 1 },
  bounds: {
    terms: atMost(2, 'node', ({ term }) => term),
    rounds: atMost(2, 'node', ({ round }) => round),
  },
  properties: [
    invariant('no newer leader during a lease', ({ node }, { remaining }) =>
      node.every(
        (a, id) =>
          !a.leased ||
          (remaining(id, 'lease') ?? 0) === 0 ||
          node.every((b) => b.is !== 'leader' || b.term <= a.term),
      ),
    ),
    reachable(
      'a lease is held',
      some('node', ({ leased }) => leased),
    ),
  ],
  variants: {
    bug: { set: { waitsAfterRestart: false }, violates: 'no newer leader during a lease' },
  },
});
