// A broken Paxos, whose proposer counts the promises of an earlier ballot. It holds if its ballots are bounded by 2.

import { Set } from 'immutable';
import {
  invariant,
  type ProcessId,
  reachable,
  some,
  spec,
  vocabulary,
} from '../../../../../checker/index.ts';

type Vote = { ballot: number; value: string } | null;
type Message =
  | { kind: 'prepare'; ballot: number }
  | { kind: 'promise'; ballot: number; vote: Vote }
  | { kind: 'accept'; ballot: number; value: string }
  | { kind: 'accepted'; ballot: number };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'proposer' | 'acceptor'>();

type Proposer = {
  at: 'idle' | 'preparing' | 'accepting' | 'decided';
  ballot: number;
  best: number;
  value: string;
  from: Set<ProcessId>;
};
const proposer = role<Proposer>({
  initial: ({ self, all }) => {
    const index = all('proposer').indexOf(self);
    return { at: 'idle', ballot: index - 1, best: 0, value: index === 0 ? 'A' : 'B', from: Set() };
  },
  actions: {
    prepare: (me, { all }) =>
      me.at !== 'decided' &&
      me.ballot + 2 <= 3 &&
      step(
        { ...me, at: 'preparing', ballot: me.ballot + 2, best: 0, from: Set() },
        sendAll(all('acceptor'), { kind: 'prepare', ballot: me.ballot + 2 }),
      ),
  },
  on: {
    promise(me, { from, vote }, { all }) {
      if (me.at !== 'preparing') return false;
      const next = {
        ...me,
        from: me.from.add(from),
        ...(vote && vote.ballot > me.best && { best: vote.ballot, value: vote.value }),
      };
      if (next.from.size < 2) return step(next);
      return step(
        { ...next, at: 'accepting', from: Set() },
        sendAll(all('acceptor'), { kind: 'accept', ballot: me.ballot, value: next.value }),
      );
    },
    accepted(me, { from, ballot }) {
      if (me.at !== 'accepting' || ballot !== me.ballot) return false;
      const voters = me.from.add(from);
      return step({ ...me, from: voters, at: voters.size >= 2 ? 'decided' : 'accepting' });
    },
  },
});

const acceptor = role<{ promised: number; vote: Vote }>({
  initial: () => ({ promised: 0, vote: null }),
  durable: 'everything',
  on: {
    prepare: (me, { from, ballot }) =>
      ballot > me.promised &&
      step({ ...me, promised: ballot }, send(from, { kind: 'promise', ballot, vote: me.vote })),
    accept: (me, { from, ballot, value }) =>
      ballot >= me.promised &&
      step({ promised: ballot, vote: { ballot, value } }, send(from, { kind: 'accepted', ballot })),
  },
});

const model = protocol({
  name: 'remedy-hides-bug',
  roles: () => ({
    proposer: { count: 2, role: proposer },
    acceptor: { count: 3, symmetric: true, role: acceptor },
  }),
});

export const stalePromiseSpec = spec(model, {
  about: 'Paxos with a proposer that retries',
  faults: { loss: 1 },
  properties: [
    invariant(
      'one value is decided',
      ({ proposer }) =>
        proposer
          .filter(({ at }) => at === 'decided')
          .map(({ value }) => value)
          .toSet().size <= 1,
    ),
    reachable(
      'a value is decided',
      some('proposer', ({ at }) => at === 'decided'),
    ),
  ],
});
