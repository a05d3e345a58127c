// Raft with pre-vote (Ongaro's dissertation, 9.6): a server raises its term only after a majority has said that it would vote for it.
// The handler of that question leaves the term unchanged, so a server replies in an earlier term than it is asked in.

import { Set } from 'immutable';
import {
  atMost,
  type Context,
  everyPair,
  invariant,
  onePer,
  type ProcessId,
  reachable,
  remember,
  spec,
  vocabulary,
} from '../../../../../checker/index.ts';
import {
  type Log,
  type Message,
  type RequestVote,
  type Server,
  server,
  Term,
} from '../../../../../models/raft.ts';

type PreVote = Omit<RequestVote, 'kind'> & { readonly kind: 'preVote' };
type PreVoteReply = { readonly kind: 'preVoteReply'; readonly term: Term };
const { role, protocol, step, send, sendAll } = vocabulary<
  Message | PreVote | PreVoteReply,
  'server'
>();

export type Mistake =
  | 'only the pre-vote compares logs'
  | 'a server of an earlier term replies with a vote'
  | 'a pre-vote takes back the vote';

const { initial, actions = {}, on = {} } = server(['x']);

const endOf = ({ log }: Server) => ({
  lastIndex: log.size,
  lastTerm: log.last()?.term ?? Term.none,
});

function serverWith(mistake: Mistake | undefined) {
  const campaign = (me: Server, context: Context<'server'>) =>
    actions['timeout']?.(me, context) ?? false;
  return role<Server>({
    initial,
    durable: ['term', 'votedFor', 'log'],
    actions: {
      ...actions,
      timeout: (me, { peers }) =>
        me.role !== 'leader' &&
        step(me, sendAll(peers, { kind: 'preVote', term: me.term, ...endOf(me) })),
    },
    on: {
      ...on,
      preVote(me, { from, term, lastTerm, lastIndex }) {
        const own = endOf(me);
        const isUpToDate =
          lastTerm > own.lastTerm || (lastTerm === own.lastTerm && lastIndex >= own.lastIndex);
        if (term < me.term || !isUpToDate) return step(me);
        if (mistake === 'a server of an earlier term replies with a vote' && me.term < term)
          return step(me, send(from, { kind: 'voteReply', term: term.next, granted: true }));
        const forgets = mistake === 'a pre-vote takes back the vote' && term === me.term;
        return step(
          forgets ? me.set('votedFor', null) : me,
          send(from, { kind: 'preVoteReply', term }),
        );
      },
      // Of three servers, one peer makes a majority.
      preVoteReply: (me, { term }, context) =>
        (term === me.term && campaign(me, context)) || step(me),
      requestVote(me, request, context) {
        const skips = mistake === 'only the pre-vote compares logs';
        return on.requestVote?.(me, { ...request, ...(skips && endOf(me)) }, context) ?? false;
      },
    },
  });
}

type Elected = { readonly leader: ProcessId; readonly term: Term; readonly log: Log };
type Committed = { readonly term: Term; readonly log: Log };

export function preVoteSpec(mistake?: Mistake) {
  const roles = () => ({ server: { count: 3, symmetric: true, role: serverWith(mistake) } });
  const model = remember(protocol({ name: 'pre-vote', roles }), {
    facts: { elected: Set<Elected>(), committed: Set<Committed>() },
    by: {
      server: (before, { role, term, log, commitIndex }, leader) => ({
        elected: role === 'leader' && before.role !== 'leader' && { leader, term, log },
        committed: commitIndex > before.commitIndex && { term, log: log.take(commitIndex) },
      }),
    },
  });
  return spec(model, {
    about: 'Raft with pre-vote',
    network: 'any',
    faults: { crash: 'unlimited', restart: 'unlimited' },
    properties: [
      invariant('Election Safety', (_, { history }) => onePer(history.elected, ({ term }) => term)),
      invariant('Leader Completeness', (_, { history }) =>
        everyPair(
          history.committed,
          history.elected,
          ({ term, log }, later) => later.term <= term || later.log.take(log.size).equals(log),
        ),
      ),
      reachable('two leaders are elected', (_, { history }) => history.elected.size > 1),
    ],
    bounds: {
      maxTerm: atMost(2, 'server', ({ term }) => term),
      maxLog: atMost(1, 'server', ({ log }) => log.size),
    },
  });
}
