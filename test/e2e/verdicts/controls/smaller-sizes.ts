// A correct election with a planted bug, two scopes and witnesses that need three nodes or a crash.

import { Set } from 'immutable';
import {
  eachPair,
  integer,
  invariant,
  type ProcessId,
  reachable,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';

const { role, protocol, step, send, sendAll } = vocabulary<{ kind: 'ask' | 'vote' }, 'node'>();
const model = protocol({
  name: 'ballot',
  parameters: { nodes: integer(3, { from: 1, to: 5 }), votesOnce: true },
  roles: ({ nodes, votesOnce }) => ({
    node: {
      count: nodes,
      symmetric: true,
      role: role({
        initial: () => ({ voted: false, votes: Set<ProcessId>() }),
        durable: ['voted'],
        actions: {
          stand: (me, { self, peers }) =>
            !me.voted && step({ voted: true, votes: Set([self]) }, sendAll(peers, { kind: 'ask' })),
        },
        on: {
          ask: (me, { from }) =>
            (!me.voted || !votesOnce) && step({ ...me, voted: true }, send(from, { kind: 'vote' })),
          vote: (me, { from }) => me.votes.size > 0 && step({ ...me, votes: me.votes.add(from) }),
        },
      }),
    },
  }),
});

export const smallerSizes = spec(model, {
  about: 'one leader',
  scopes: { calm: {}, crashing: { crash: 1, restart: 1 } },
  properties: ({ nodes }) => [
    invariant(
      'one leader',
      eachPair('node', (a, b) => a.votes.size <= nodes / 2 || b.votes.size <= nodes / 2),
    ),
    reachable('three votes', ({ node }) => node.some(({ votes }) => votes.size >= 3)),
  ],
  variants: { 'votes-twice': { set: { votesOnce: false }, violates: 'one leader' } },
});
