/**
 * Log compaction in Raft: each server replaces its committed entries with a snapshot of its state machine, whenever it likes.
 * A leader sends its snapshot to a follower that needs an entry which the leader has discarded. Follows section 7 and figure 13
 * of Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm"; section numbers are the paper's.
 * Elections and replication follow figure 2, whose rules `raft.ts` names and tests.
 *
 * The snapshot and the log are separate files, so a crash can leave a new snapshot beside an old log.
 *
 * Left out:
 * - Chunks. A snapshot has no effect until its file is complete and renamed, so it is one message and one write.
 * - Changes of membership, so a snapshot needs no configuration.
 * - Replies that deny a vote or reject a stale term. They only tell a server sooner that its term is over.
 * - Commands. An index and a term identify one, and the state machine is the list of applied entries, which determines the
 *   state of any other machine. An entry is applied when it is committed.
 */
import { List, Map, Record, type RecordOf, Set } from 'immutable';
import { integer, type ProcessId, rulebook, vocabulary } from '../checker/index.ts';

/** An entry stores its index, because a compacted log does not begin at 1. */
export type Entry = RecordOf<{ readonly index: number; readonly term: number }>;
export const Entry = Record({ index: 0, term: 0 }, 'Entry');

export type Log = List<Entry>;

export interface Snapshot {
  /** The last included index and term. */
  readonly last: Entry;
  readonly machine: Log;
}

interface RequestVote {
  readonly kind: 'requestVote';
  readonly term: number;
  readonly last: Entry;
}

interface AppendEntries {
  readonly kind: 'appendEntries';
  readonly term: number;
  readonly previous: Entry;
  readonly entries: Log;
  readonly leaderCommit: number;
}

interface InstallSnapshot {
  readonly kind: 'installSnapshot';
  readonly term: number;
  readonly snapshot: Snapshot;
}

type Request = AppendEntries | InstallSnapshot;

interface Reply {
  readonly kind: 'reply';
  readonly term: number;
  readonly success: boolean;
  /** The last index that matches the leader's log; without success, the index that does not match. */
  readonly index: number;
}

type Message = RequestVote | { readonly kind: 'vote'; readonly term: number } | Request | Reply;

type Received<M> = M & { readonly from: ProcessId };

interface ServerState {
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly term: number;
  readonly votedFor: ProcessId | null;
  readonly snapshot: Snapshot;
  /** The entries after the snapshot. */
  readonly log: Log;
  readonly commitIndex: number;
  readonly machine: Log;
  /** Of a candidate: the servers that voted for it. */
  readonly votes: Set<ProcessId>;
  /** Of a leader: for each peer, the index of the next entry to send, and the highest index known to match. */
  readonly nextIndex: Map<ProcessId, number>;
  readonly matchIndex: Map<ProcessId, number>;
}

export type Server = RecordOf<ServerState>;
export const Server = Record<ServerState>(
  {
    role: 'follower',
    term: 0,
    votedFor: null,
    snapshot: { last: Entry(), machine: List() },
    log: List(),
    commitIndex: 0,
    machine: List(),
    votes: Set(),
    nextIndex: Map(),
    matchIndex: Map(),
  },
  'Server',
);

/** The last entry of the log, or the snapshot's last included entry if the log is empty. */
const lastOf = ({ log, snapshot }: Server): Entry => log.last(snapshot.last);

export const lastIndexOf = (server: Server): number => lastOf(server).index;

/** Compares the last entries of two logs: by term, then by index (5.4.1). */
export const isAsRecent = (one: Entry, other: Entry): boolean =>
  one.term > other.term || (one.term === other.term && one.index >= other.index);

/** What the servers decide, by section 7 of the paper. */
const rules = rulebook({
  /** A snapshot covers only committed entries, which the state machine has applied. */
  mayCompact: (index: number, commitIndex: number) => index <= commitIndex,

  /** A candidate must be as up-to-date as the voter, whose last entry may be in its snapshot (5.4.1). */
  isUpToDate: (candidate: Entry, voter: Server) => isAsRecent(candidate, lastOf(voter)),

  /** A follower's snapshot is committed, so the entries that it covers match the leader's without a comparison. */
  isCovered: ({ index }: Entry, { last }: Snapshot) => index <= last.index,

  /** A server ignores a request with a stale term (figure 13, step 1). */
  isOutdated: (sent: number, own: number) => sent < own,

  /** A snapshot replaces only one with a smaller index (figure 13, step 5). */
  isNewer: (received: Snapshot, own: Snapshot) => received.last.index > own.last.index,

  /** The entries after a snapshot stay, unless the log has another term at its last included index (figure 13, steps 6 and 7). */
  keepsSuffix: (log: Log, { last }: Snapshot) =>
    log.every(({ index, term }) => index !== last.index || term === last.term),

  /** The state machine is reset to a snapshot, unless it has already applied as many entries (figure 13, step 8). */
  mustLoad: ({ last }: Snapshot, commitIndex: number) => last.index > commitIndex,

  /** A restart trims the log again, because the server may have crashed between writing the snapshot and the log. */
  trimsAtRestart: () => true,
});

const { role, protocol, step, send } = vocabulary<Message, 'server'>();

const isMajority = (count: number, servers: number): boolean => count * 2 > servers;

/** The entries after one index, up to and including another. */
const between = (log: Log, after: number, upTo = Infinity): Log =>
  log.filter(({ index }) => index > after && index <= upTo);

const asFollower = (server: Server): Server =>
  server.merge({ role: 'follower', votes: Set(), nextIndex: Map(), matchIndex: Map() });

/** All servers: a message of a higher term sets the term and makes a follower (5.1). */
const heed = (server: Server, term: number): Server =>
  term > server.term ? asFollower(server).merge({ term, votedFor: null }) : server;

/** All servers: commits and applies the entries up to an index (5.3). */
function commitUpTo(server: Server, index: number): Server {
  const { log, commitIndex, machine } = server;
  if (index <= commitIndex) return server;
  return server.merge({
    commitIndex: index,
    machine: machine.concat(between(log, commitIndex, index)),
  });
}

/** All servers: discards the entries that the snapshot supersedes. */
function trimLog(server: Server): Server {
  const { log, snapshot } = server;
  const suffix = between(log, snapshot.last.index);
  return server.set('log', rules.keepsSuffix(log, snapshot) ? suffix : List());
}

/** All servers: resets the state machine to the snapshot. */
const loadSnapshot = (server: Server): Server =>
  server.merge({ commitIndex: server.snapshot.last.index, machine: server.snapshot.machine });

/** Candidates: asks for a vote with its last entry, which may be in its snapshot (5.4.1, 7). */
export const voteRequestOf = (candidate: Server): RequestVote => ({
  kind: 'requestVote',
  term: candidate.term,
  last: lastOf(candidate),
});

/** All servers: votes for the first up-to-date candidate of a term (5.2, 5.4.1). */
export function onRequestVote(before: Server, { from, term, last }: Received<RequestVote>) {
  const server = heed(before, term);
  const hasVote = term === server.term && (server.votedFor ?? from) === from;
  return hasVote && rules.isUpToDate(last, server)
    ? step(server.set('votedFor', from), send(from, { kind: 'vote', term }))
    : step(server);
}

/** Candidates: the leader, once a majority has voted for it (5.2). */
function elect(candidate: Server, peers: readonly ProcessId[]): Server {
  if (!isMajority(candidate.votes.size, peers.length + 1)) return candidate;
  return candidate.merge({
    role: 'leader',
    votes: Set(),
    nextIndex: Map(peers.map((peer) => [peer, lastIndexOf(candidate) + 1])),
    matchIndex: Map(peers.map((peer) => [peer, 0])),
  });
}

/** Leaders: the next entries for a peer, or the snapshot if the first of them has been discarded (5.3, 7). */
export function nextFor(peer: ProcessId, leader: Server, batch: number): Request {
  const { term, snapshot, log, commitIndex, nextIndex } = leader;
  const next = nextIndex.get(peer, 1);
  if (next <= snapshot.last.index) return { kind: 'installSnapshot', term, snapshot };
  const previous = log.find(({ index }) => index === next - 1) ?? snapshot.last;
  const entries = between(log, next - 1).take(batch);
  return { kind: 'appendEntries', term, previous, entries, leaderCommit: commitIndex };
}

/** The next state of a follower, and its reply. */
type Response = readonly [Server, Reply];

/** Followers: adds the entries that it lacks, in place of any that conflict, if it has the previous one (5.3). */
function append(follower: Server, request: AppendEntries): Response {
  const { term, previous, entries, leaderCommit } = request;
  const has = (entry: Entry) =>
    rules.isCovered(entry, follower.snapshot) || follower.log.includes(entry);
  if (!has(previous))
    return [follower, { kind: 'reply', term, success: false, index: previous.index }];
  const log = entries
    .skipWhile(has)
    .reduce((known, entry) => between(known, 0, entry.index - 1).push(entry), follower.log);
  const index = previous.index + entries.size;
  const next = commitUpTo(follower.set('log', log), leaderCommit < index ? leaderCommit : index);
  return [next, { kind: 'reply', term, success: true, index }];
}

/** Followers: installs a snapshot (figure 13). A stale one is acknowledged too, or the leader would send it forever. */
function install(follower: Server, { term, snapshot }: InstallSnapshot): Response {
  const reply: Reply = { kind: 'reply', term, success: true, index: snapshot.last.index };
  if (!rules.isNewer(snapshot, follower.snapshot)) return [follower, reply];
  const saved = trimLog(follower.set('snapshot', snapshot));
  return [rules.mustLoad(snapshot, saved.commitIndex) ? loadSnapshot(saved) : saved, reply];
}

/** All servers: follows the leader that sent a request, and answers it (5.2). */
export function onRequest(server: Server, request: Received<Request>) {
  if (rules.isOutdated(request.term, server.term)) return false;
  const follower = asFollower(heed(server, request.term));
  const [next, reply] =
    request.kind === 'appendEntries' ? append(follower, request) : install(follower, request);
  return step(next, send(request.from, reply));
}

/** Leaders: commits up to the last entry of its own term that a majority has (5.3, 5.4.2). */
function commit(leader: Server): Server {
  const { log, matchIndex } = leader;
  const copies = (index: number) => 1 + matchIndex.count((match) => match >= index);
  const last = log.findLast(
    ({ index, term }) => term === leader.term && isMajority(copies(index), 1 + matchIndex.size),
  );
  return commitUpTo(leader, last?.index ?? 0);
}

/** Leaders: advances past what a peer has acknowledged, or walks back after a refusal, unless the reply is stale (5.3). */
function noteReply(leader: Server, peer: ProcessId, { success, index }: Reply): Server {
  const { nextIndex, matchIndex } = leader;
  if (index <= matchIndex.get(peer, 0)) return leader;
  if (!success)
    return index < nextIndex.get(peer, 1)
      ? leader.set('nextIndex', nextIndex.set(peer, index))
      : leader;
  return commit(
    leader.merge({
      nextIndex: nextIndex.set(peer, index + 1),
      matchIndex: matchIndex.set(peer, index),
    }),
  );
}

/** Leaders: heeds only the replies of its own term. */
export const onReply = (server: Server, { from, ...reply }: Received<Reply>) =>
  server.role === 'leader' && reply.term === server.term && step(noteReply(server, from, reply));

const server = (batch: number) =>
  role({
    initial: () => Server(),
    durable: ['term', 'votedFor', 'snapshot', 'log'],
    recover: (server) => step(loadSnapshot(rules.trimsAtRestart() ? trimLog(server) : server)),
    actions: {
      timeout(server, { self, peers }) {
        if (server.role === 'leader') return false;
        const term = server.term + 1;
        const votes = Set([self]);
        return step(elect(server.merge({ role: 'candidate', term, votedFor: self, votes }), peers));
      },
      askForVote: (server, { peers }) =>
        server.role === 'candidate' &&
        peers.map((peer) => step(server, send(peer, voteRequestOf(server)))),
      clientRequest(server) {
        if (server.role !== 'leader') return false;
        const entry = Entry({ index: lastIndexOf(server) + 1, term: server.term });
        return step(commit(server.set('log', server.log.push(entry))));
      },
      replicate: (server, { peers }) =>
        server.role === 'leader' &&
        peers.map((peer) => step(server, send(peer, nextFor(peer, server, batch)))),
      takeSnapshot(server) {
        const { log, commitIndex, machine } = server;
        const last = log.findLast(({ index }) => rules.mayCompact(index, commitIndex));
        if (last === undefined) return false;
        return step(server.merge({ snapshot: { last, machine }, log: between(log, last.index) }));
      },
    },
    on: {
      requestVote: onRequestVote,
      vote: (server, { from, term }, { peers }) =>
        server.role === 'candidate' &&
        term === server.term &&
        step(elect(server.set('votes', server.votes.add(from)), peers)),
      appendEntries: onRequest,
      installSnapshot: onRequest,
      reply: onReply,
    },
  });

export const raftSnapshots = protocol({
  name: 'raft-snapshots',
  parameters: {
    servers: integer(3, { from: 1, to: 5 }),
    /** The largest number of entries in one AppendEntries. */
    batch: integer(1, { from: 1, to: 3 }),
  },
  rules,
  roles: ({ servers, batch }) => ({
    server: { count: servers, symmetric: true, role: server(batch) },
  }),
});
