import { atMostOverall, integer, invariant, type ProcessId, spec, vocabulary } from 'holds';
import { Set } from 'immutable';

type Message = { kind: 'ask' | 'vote' };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'node'>();

// Actions and handlers return the next state and the messages to send, or false.
const node = role({
  initial: () => ({ voted: false, votes: Set<ProcessId>() }),
  durable: ['voted'],
  actions: { // may happen at any time, like a timeout
    stand: (me, { self, peers }) =>
      !me.voted && step({ voted: true, votes: Set([self]) }, sendAll(peers, { kind: 'ask' })),
  },
  on: {
    ask: (me, { from }) => !me.voted && step({ ...me, voted: true }, send(from, { kind: 'vote' })),
    vote: (me, { from }) => step({ ...me, votes: me.votes.add(from) }),
  },
});

const election = protocol({
  name: 'election',
  parameters: { nodes: integer(3, { from: 2, to: 99 }) },
  roles: ({ nodes }) => ({ node: { count: nodes, role: node, symmetric: true } }),
});

export const electionSpec = spec(election, {
  about: 'a majority elects a leader',
  faults: { loss: 1, crash: 1, restart: 1 }, // also duplication, partition, pause and more
  bounds: { candidates: atMostOverall(2, ({ node }) => node.count(({ votes }) => votes.size > 0)) },
  properties: ({ nodes }) => [
    invariant('at most one leader', ({ node }) =>
      node.count(({ votes }) => votes.size > nodes / 2) <= 1,
    ),
  ],
});
