// A second model of Raft, without a history variable. In its variant, an empty append commits a stale entry (atomix/copycat 265).

import { List, Map } from 'immutable';
import {
  atMost,
  eachPair,
  invariant,
  type ProcessId,
  reachable,
  rulebook,
  some,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';

type Message =
  | { kind: 'ask'; term: number; lastTerm: number; length: number }
  | { kind: 'vote'; term: number }
  | {
      kind: 'append';
      term: number;
      prev: number;
      prevTerm: number;
      entries: List<number>;
      commit: number;
    }
  | { kind: 'appended'; term: number; match: number };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'server'>();

const rules = rulebook({ commitLimit: (matched: number, _length: number) => matched });

type Server = {
  at: 'follower' | 'candidate' | 'leader';
  term: number;
  voted: boolean;
  log: List<number>;
  commit: number;
  match: Map<ProcessId, number>;
};
const see = (me: Server, term: number): Server =>
  term > me.term ? { ...me, at: 'follower', term, voted: false, match: Map() } : me;

const server = role<Server>({
  initial: () => ({ at: 'follower', term: 0, voted: false, log: List(), commit: 0, match: Map() }),
  durable: ['term', 'voted', 'log'],
  actions: {
    stand: (me, { peers }) =>
      me.at !== 'leader' &&
      step(
        { ...me, at: 'candidate', term: me.term + 1, voted: true },
        sendAll(peers, {
          kind: 'ask',
          term: me.term + 1,
          lastTerm: me.log.last(0),
          length: me.log.size,
        }),
      ),
    write: (me) => me.at === 'leader' && step({ ...me, log: me.log.push(me.term) }),
    replicate: (me, { peers }) =>
      me.at === 'leader' &&
      peers.flatMap((to) => {
        const prev = me.match.get(to, 0);
        const head = {
          kind: 'append',
          term: me.term,
          prev,
          prevTerm: prev === 0 ? 0 : me.log.get(prev - 1, 0),
          commit: me.commit,
        } as const;
        return [List<number>(), me.log.slice(prev, prev + 1)].map((entries) =>
          step(me, send(to, { ...head, entries })),
        );
      }),
  },
  on: {
    ask: (old, { from, term, lastTerm, length }) => {
      const me = see(old, term);
      const isCurrent =
        lastTerm > me.log.last(0) || (lastTerm === me.log.last(0) && length >= me.log.size);
      return term === me.term && !me.voted && isCurrent
        ? step({ ...me, voted: true }, send(from, { kind: 'vote', term }))
        : step(me);
    },
    vote: (me, { term }) =>
      me.at === 'candidate' && term === me.term && step({ ...me, at: 'leader' }),
    append: (old, { from, term, prev, prevTerm, entries, commit }) => {
      if (term < old.term) return false;
      const me: Server = { ...see(old, term), at: 'follower' };
      if (prev > 0 && me.log.get(prev - 1) !== prevTerm) return step(me);
      const log =
        entries.isEmpty() || me.log.get(prev) === entries.first()
          ? me.log
          : me.log.take(prev).concat(entries);
      const match = prev + entries.size;
      return step(
        {
          ...me,
          log,
          commit: Math.max(me.commit, Math.min(commit, rules.commitLimit(match, log.size))),
        },
        send(from, { kind: 'appended', term, match }),
      );
    },
    appended: (me, { from, term, match }) =>
      me.at === 'leader' &&
      term === me.term &&
      match > me.match.get(from, 0) &&
      step({
        ...me,
        match: me.match.set(from, match),
        commit: me.log.get(match - 1) === term ? Math.max(me.commit, match) : me.commit,
      }),
  },
});

const roles = () => ({ server: { count: 3, symmetric: true, role: server } });

export const emptyAppend = spec(protocol({ name: 'empty-append', rules, roles }), {
  about: 'Raft followers learn the commit index from heartbeats',
  network: 'any',
  faults: { crash: 1, restart: 1 },
  bounds: {
    terms: atMost(2, 'server', ({ term }) => term),
    entries: atMost(2, 'server', ({ log }) => log.size),
  },
  properties: [
    invariant(
      'committed entries agree',
      eachPair('server', (a, b) => {
        const length = Math.min(a.commit, b.commit);
        return a.log.take(length).equals(b.log.take(length));
      }),
    ),
    reachable(
      'a follower commits',
      some('server', ({ at, commit }) => at === 'follower' && commit > 0),
    ),
  ],
  variants: {
    bug: { set: { commitLimit: (_, length) => length }, violates: 'committed entries agree' },
  },
});
