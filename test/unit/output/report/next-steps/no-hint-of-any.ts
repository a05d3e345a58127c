// A finite protocol with millions of states, but few covering states. No number in it exceeds 2.

import { Map, Set } from 'immutable';
import {
  invariant,
  type ProcessId,
  reachable,
  remember,
  rulebook,
  spec,
  vocabulary,
} from '../../../../../checker/index.ts';

type Message =
  | { kind: 'ask'; term: number; log: number[] }
  | { kind: 'vote'; term: number }
  | { kind: 'append'; term: number; log: number[] }
  | { kind: 'ack'; term: number; size: number };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'node'>();
const rules = rulebook({ ownMatch: (onDisk: number, _inMemory: number) => onDisk });
const last = (log: number[]) => log.at(-1) ?? 0;

const node = role({
  initial: () => ({
    term: 0,
    is: 'follower',
    log: [] as number[],
    disk: [] as number[],
    commit: 0,
    owes: null as ProcessId | null,
    match: Map<ProcessId, number>(),
  }),
  durable: ['term', 'disk'],
  recover: (me) => step({ ...me, log: me.disk }),
  actions: {
    stand: (me, { peers }) =>
      me.term < 2 &&
      me.is !== 'leader' &&
      step(
        { ...me, term: me.term + 1, is: 'candidate', owes: null },
        sendAll(peers, { kind: 'ask', term: me.term + 1, log: me.log }),
      ),
    write: (me, { peers }) => {
      if (me.is !== 'leader' || last(me.log) === me.term) return false;
      const log = [...me.log, me.term];
      return step({ ...me, log }, sendAll(peers, { kind: 'append', term: me.term, log }));
    },
    fsync: (me) =>
      me.disk.join() !== me.log.join() &&
      step(
        { ...me, disk: me.log, owes: null },
        me.owes && send(me.owes, { kind: 'ack', term: me.term, size: me.log.length }),
      ),
    commit: (me) => {
      if (me.is !== 'leader' || last(me.log) !== me.term) return false;
      const sizes = [
        rules.ownMatch(me.disk.filter((t, i) => t === me.log[i]).length, me.log.length),
        ...me.match.values(),
      ];
      return (
        sizes.filter((n) => n >= me.log.length).length >= 2 &&
        step({ ...me, commit: me.log.length })
      );
    },
  },
  on: {
    ask: (me, { from, term, log }) =>
      term > me.term &&
      step(
        { ...me, term, is: 'follower', owes: null },
        last(log) >= last(me.log) && send(from, { kind: 'vote', term }),
      ),
    vote: (me, { term }) =>
      me.is === 'candidate' && term === me.term && step({ ...me, is: 'leader', match: Map() }),
    append: (me, { from, term, log }) =>
      term >= me.term && step({ ...me, term, is: 'follower', log, owes: from }),
    ack: (me, { from, term, size }) =>
      me.is === 'leader' && term === me.term && step({ ...me, match: me.match.set(from, size) }),
  },
});

const model = remember(
  protocol({
    name: 'no-hint-of-any',
    rules,
    roles: () => ({ node: { count: 3, role: node, symmetric: true } }),
  }),
  {
    facts: { committed: Set<number>() },
    by: { node: (before, after) => ({ committed: after.commit > before.commit && after.term }) },
  },
);
export const unsyncedCommit = spec(model, {
  about: 'only synced copies count towards a commit',
  faults: { crash: 1, restart: 1 },
  properties: [
    invariant('later leaders have every committed entry', ({ node }, { history }) =>
      node.every(
        (n) => n.is !== 'leader' || history.committed.every((t) => t > n.term || n.log.includes(t)),
      ),
    ),
    reachable('two terms commit', (_, { history }) => history.committed.size === 2),
  ],
});
