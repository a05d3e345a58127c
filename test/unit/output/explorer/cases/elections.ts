/** The first spec holds, the second is violated, and the property of the third throws. Their properties have the same names. */

import { Set } from 'immutable';
import {
  atMostOverall,
  invariant,
  type ProcessId,
  reachable,
  type Spec,
  spec,
  vocabulary,
} from '../../../../../checker/index.ts';

const { role, protocol, step, send, sendAll } = vocabulary<{ kind: 'ask' | 'vote' }, 'node'>();

const node = (durable: 'voted'[]) =>
  role({
    initial: () => ({ voted: false, votes: Set<ProcessId>() }),
    durable,
    actions: {
      stand: (me, { self, peers }) =>
        !me.voted && step({ voted: true, votes: Set([self]) }, sendAll(peers, { kind: 'ask' })),
    },
    on: {
      ask: (me, { from }) =>
        !me.voted && step({ ...me, voted: true }, send(from, { kind: 'vote' })),
      vote: (me, { from }) => step({ ...me, votes: me.votes.add(from) }),
    },
  });

const election = (
  name: string,
  durable: 'voted'[],
  isLeader = (votes: number) => votes > 1,
): Spec =>
  spec(
    protocol({ name, roles: () => ({ node: { count: 3, symmetric: true, role: node(durable) } }) }),
    {
      about: 'a majority elects a leader',
      faults: { crash: 1, restart: 1 },
      bounds: {
        candidates: atMostOverall(2, ({ node }) => node.count(({ votes }) => votes.size > 0)),
      },
      properties: [
        invariant(
          'at most one leader',
          ({ node }) => node.count(({ votes }) => isLeader(votes.size)) <= 1,
        ),
        reachable('a leader is elected', ({ node }) => node.some(({ votes }) => votes.size > 1)),
      ],
    },
  );

export const a: Spec = election('disk-vote', ['voted']);
export const b: Spec = election('memory-vote', []);
export const c: Spec = election('bad-property', [], (votes) => votes > 1 && JSON.parse('null').x);
