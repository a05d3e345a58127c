// Raft from the catalogue, as a class that mutates native collections. It must have the states of models/raft.ts.
import {
  input,
  integer,
  type MutableContext,
  type MutableRole,
  type ProcessId,
  type Rising,
  rising,
  vocabulary,
} from '../../../../../../checker/index.ts';

export type Term = Rising<'term'>;
export const Term = rising('term');
interface Entry {
  term: Term;
  command: string;
}
type RequestVote = { kind: 'requestVote'; term: Term; lastIndex: number; lastTerm: Term };
type AppendEntries = {
  kind: 'appendEntries';
  term: Term;
  prevIndex: number;
  prevTerm: Term;
  entries: Entry[];
  leaderCommit: number;
};
type Message =
  | RequestVote
  | AppendEntries
  | { kind: 'voteReply'; term: Term; granted: boolean }
  | { kind: 'appendReply'; term: Term; success: boolean; index: number };

type Context = MutableContext<Message, 'server', never, never>;

const { mutableRole, protocol } = vocabulary<Message, 'server'>();

class Server {
  role: 'follower' | 'candidate' | 'leader' = 'follower';
  term = Term.first;
  votedFor: ProcessId | null = null;
  log: Entry[] = [];
  commitIndex = 0;
  votes = new Set<ProcessId>();
  nextIndex = new Map<ProcessId, number>();
  matchIndex = new Map<ProcessId, number>();

  get lastTerm() {
    return this.log.at(-1)?.term ?? Term.none;
  }
  termAt(index: number) {
    return index === 0 ? Term.none : this.log[index - 1]?.term;
  }

  follow() {
    this.role = 'follower';
    for (const one of [this.votes, this.nextIndex, this.matchIndex]) one.clear();
  }

  heed(term: Term) {
    if (term <= this.term) return;
    this.follow();
    this.term = term;
    this.votedFor = null;
  }

  countVote(voter: ProcessId, peers: readonly ProcessId[]) {
    if (this.votes.add(voter).size * 2 <= peers.length + 1) return;
    this.role = 'leader';
    this.votes.clear();
    for (const peer of peers) {
      this.nextIndex.set(peer, this.log.length + 1);
      this.matchIndex.set(peer, 0);
    }
  }

  isUpToDate({ lastIndex, lastTerm }: RequestVote) {
    return lastTerm > this.lastTerm || (lastTerm === this.lastTerm && lastIndex >= this.log.length);
  }

  nextFor(peer: ProcessId): AppendEntries {
    const prevIndex = (this.nextIndex.get(peer) ?? 1) - 1;
    const [prevTerm, entries] = [
      this.termAt(prevIndex) ?? Term.none,
      this.log.slice(prevIndex, prevIndex + 1),
    ];
    return {
      kind: 'appendEntries',
      term: this.term,
      prevIndex,
      prevTerm,
      entries,
      leaderCommit: this.commitIndex,
    };
  }

  accept({ prevIndex, entries, leaderCommit }: AppendEntries) {
    for (const [at, entry] of entries.entries())
      if (this.termAt(prevIndex + at + 1) !== entry.term)
        this.log.splice(prevIndex + at, Infinity, entry);
    this.commitIndex = Math.max(
      this.commitIndex,
      Math.min(leaderCommit, prevIndex + entries.length),
    );
  }

  commit() {
    const matches = [...this.matchIndex.values()];
    for (let index = this.commitIndex + 1; index <= this.log.length; index++) {
      const copies = 1 + matches.filter((match) => match >= index).length;
      if (copies * 2 > matches.length + 1 && this.termAt(index) === this.term)
        this.commitIndex = index;
    }
  }
}

const server = (commands: readonly string[], heartbeats: boolean) =>
  ({
    initial: () => new Server(),
    unordered: true,
    durable: ['term', 'votedFor', 'log'],
    actions: {
      timeout(s, { self, peers, sendAll }) {
        if (s.role === 'leader') return;
        s.heed(s.term.next);
        s.role = 'candidate';
        s.votedFor = self;
        sendAll(peers, {
          kind: 'requestVote',
          term: s.term,
          lastIndex: s.log.length,
          lastTerm: s.lastTerm,
        });
        s.countVote(self, peers);
      },
      clientRequest(s, { choose }) {
        if (s.role !== 'leader') return;
        s.log.push({ term: s.term, command: choose(input(commands)) });
        s.commit();
      },
      replicate(s, { peers, choose, send }) {
        if (s.role !== 'leader') return;
        const peer = choose(peers);
        const next = s.nextFor(peer);
        if (heartbeats && choose([false, true])) next.entries = [];
        send(peer, next);
      },
    },
    on: {
      requestVote(s, request, { send }) {
        const { from, term } = request;
        s.heed(term);
        const granted = term === s.term && (s.votedFor ?? from) === from && s.isUpToDate(request);
        if (granted) s.votedFor = from;
        send(from, { kind: 'voteReply', term: s.term, granted });
      },
      voteReply(s, { from, term, granted }, { peers }) {
        s.heed(term);
        if (s.role === 'candidate' && granted && term === s.term) s.countVote(from, peers);
      },
      appendEntries(s, request, { send }) {
        const { from, term, prevIndex, prevTerm, entries } = request;
        const reply = (success: boolean, index: number) =>
          send(from, { kind: 'appendReply', term: s.term, success, index });
        s.heed(term);
        if (term < s.term) return reply(false, 0);
        s.follow();
        if (s.termAt(prevIndex) !== prevTerm) return reply(false, prevIndex);
        s.accept(request);
        reply(true, prevIndex + entries.length);
      },
      appendReply(s, { from, term, success, index }) {
        s.heed(term);
        if (s.role !== 'leader' || term < s.term) return;
        const isNew = index > (s.matchIndex.get(from) ?? 0);
        if (success && isNew) {
          s.nextIndex.set(from, index + 1);
          s.matchIndex.set(from, index);
        }
        if (success) s.commit();
        else if (isNew && index + 1 === s.nextIndex.get(from)) s.nextIndex.set(from, index);
      },
    },
  }) satisfies MutableRole<Server, Server, Message, never, Context>;

const parameters = {
  servers: integer(3, { from: 1, to: 5 }),
  commands: integer(1, { from: 1, to: 2 }),
  heartbeats: false,
};

export const raft = protocol({
  name: 'mutable-raft',
  parameters,
  roles: ({ servers, commands, heartbeats }) => ({
    server: {
      count: servers,
      symmetric: true,
      role: mutableRole(server(['x', 'y'].slice(0, commands), heartbeats)),
    },
  }),
});

/** The same, but properties see the servers themselves. */
export const raftWithObjects = protocol({
  name: 'object-raft',
  parameters,
  roles: ({ servers, commands, heartbeats }) => ({
    server: {
      count: servers,
      symmetric: true,
      role: mutableRole({ ...server(['x', 'y'].slice(0, commands), heartbeats), view: 'object' }),
    },
  }),
});
