/**
 * MongoDB's logless reconfiguration, from Schultz, Zhou, Dardik and Tripakis, "Design and Analysis of a Logless Dynamic
 * Reconfiguration Protocol" (OPODIS 2021). Servers elect a primary and replicate an operation log, the oplog, much as in
 * Raft. Configurations are not log entries, however: each server keeps only the newest one that it has seen.
 *
 * This is a port of the authors' TLA+ specification MongoRaftReconfig, with the same state space. With `oplog: false` it
 * is their MongoLoglessDynamicRaft, which has only elections and configurations.
 *
 * As in the original, there are no messages: an action reads other servers directly, and an election is one step of a
 * whole quorum. A crashed or partitioned server is one that takes part in no steps. A log entry is only its term, because
 * a primary writes at most one entry at each index.
 */
import { List, Map, Set } from 'immutable';
import {
  allSubsets,
  behaviour,
  forEach,
  integer,
  type ProcessId,
  processes,
  rulebook,
  system,
  value,
} from '../checker/index.ts';

type Servers = readonly ProcessId[];
type Members = Set<ProcessId>;
type PerServer<T> = Map<ProcessId, T>;
type Log = List<number>;

export interface Config {
  readonly members: Members;
  readonly version: number;
  readonly term: number;
}

/** A position in the oplog, counted from 0, and the term of the entry there. */
export interface Entry {
  readonly index: number;
  readonly term: number;
}

export interface ReplicaSet {
  readonly term: PerServer<number>;
  readonly isPrimary: PerServer<boolean>;
  readonly config: PerServer<Config>;
  readonly log: PerServer<Log>;
  /** The entries that a primary has committed in its own term. */
  readonly committed: Set<Entry>;
}

const NO_CONFIG: Config = { members: Set(), version: 0, term: 0 };
const EMPTY: Log = List();

const termOf = ({ term }: ReplicaSet, id: ProcessId) => term.get(id, 0);
const configOf = ({ config }: ReplicaSet, id: ProcessId) => config.get(id, NO_CONFIG);
const logOf = ({ log }: ReplicaSet, id: ProcessId) => log.get(id, EMPTY);
const leads = ({ isPrimary }: ReplicaSet, id: ProcessId) => isPrimary.get(id, false);
const lastTerm = (log: Log) => log.last(0);

const quorumSize = ({ size }: Members) => (size >> 1) + 1;

/** Whether a majority of the members in a server's configuration satisfies a condition. */
const hasQuorum = (state: ReplicaSet, self: ProcessId, agrees: (id: ProcessId) => boolean) => {
  const { members } = configOf(state, self);
  return members.count(agrees) >= quorumSize(members);
};

/** Configurations are ordered by term, and then by version. */
const isNewer = (one: Config, other: Config) =>
  one.term > other.term || (one.term === other.term && one.version > other.version);

const rules = rulebook({
  /** A server votes only for a candidate whose configuration is at least as new as its own. */
  configIsUpToDate: (candidate: Config, voter: Config) => !isNewer(voter, candidate),

  /** A server votes only for a candidate whose log is at least as up to date as its own. */
  logIsUpToDate: (candidate: Log, voter: Log) =>
    lastTerm(candidate) > lastTerm(voter) ||
    (lastTerm(candidate) === lastTerm(voter) && candidate.size >= voter.size),

  /** A new primary rewrites its configuration with its own term, which supersedes the changes of earlier primaries. */
  configAfterElection: (config: Config, term: number): Config => ({ ...config, term }),

  /** Every majority of the new members intersects every majority of the old ones. */
  quorumsOverlap: (old: Members, next: Members) =>
    quorumSize(old) + quorumSize(next) > old.size + next.count((id) => !old.has(id)),

  /** Config Quorum Check: a primary reconfigures only after a majority has installed its current configuration. */
  configHasSpread: (isOnQuorum: boolean) => isOnQuorum,

  /** Term Quorum Check: a primary reconfigures only while a majority is in its term. */
  termHasSpread: (isOnQuorum: boolean) => isOnQuorum,

  /** Oplog Commitment: a primary reconfigures only after all committed entries are committed in its current configuration. */
  oplogHasSpread: (isOnQuorum: boolean) => isOnQuorum,
});

/** The members that would vote for a candidate in its next term, including the candidate itself. */
function supporters(state: ReplicaSet, self: ProcessId): Servers {
  const [term, config, log] = [termOf(state, self), configOf(state, self), logOf(state, self)];
  const votes = (voter: ProcessId) =>
    termOf(state, voter) <= term &&
    rules.configIsUpToDate(config, configOf(state, voter)) &&
    rules.logIsUpToDate(log, logOf(state, voter));
  return config.members.toArray().filter((member) => member === self || votes(member));
}

/** The voters move to the candidate's next term, and a primary among them steps down. */
function elected(state: ReplicaSet, self: ProcessId, voters: Members): Partial<ReplicaSet> {
  const next = termOf(state, self) + 1;
  return {
    term: state.term.map((term, id) => (voters.has(id) ? next : term)),
    isPrimary: state.isPrimary.map((was, id) => id === self || (was && !voters.has(id))),
    config: state.config.set(self, rules.configAfterElection(configOf(state, self), next)),
  };
}

/** A candidate wins an election with the votes of a majority: one of the `groups`, all of which include it. */
function elect(state: ReplicaSet, self: ProcessId, groups: readonly Members[]) {
  const { members } = configOf(state, self);
  if (!members.has(self)) return false;
  const willing = supporters(state, self);
  const needed = quorumSize(members);
  return groups
    .filter(({ size }) => size >= needed && size <= willing.length)
    .filter((voters) => willing.filter((id) => voters.has(id)).length === voters.size)
    .map((voters) => elected(state, self, voters));
}

/** A server that sees a higher term adopts it and steps down. */
const learnTerm = ({ term, isPrimary }: ReplicaSet, self: ProcessId, servers: Servers) =>
  servers
    .map((id) => term.get(id, 0))
    .filter((other) => other > term.get(self, 0))
    .map((other) => ({ term: term.set(self, other), isPrimary: isPrimary.set(self, false) }));

/** Whether a primary and a majority of its members have an entry, and are still in the term of that entry. */
function isReplicated(state: ReplicaSet, self: ProcessId, { index, term }: Entry): boolean {
  const has = (id: ProcessId) => logOf(state, id).get(index) === term && termOf(state, id) === term;
  return has(self) && hasQuorum(state, self, has);
}

/** Entries of earlier terms are committed together with the first one of the primary's own term. */
function hasRecommitted(state: ReplicaSet, self: ProcessId): boolean {
  if (state.committed.isEmpty()) return true;
  const own = state.committed.filter(({ term }) => term === termOf(state, self));
  return !own.isEmpty() && own.every((entry) => isReplicated(state, self, entry));
}

function mayReconfigure(state: ReplicaSet, self: ProcessId): boolean {
  const { version, term } = configOf(state, self);
  const hasConfig = (id: ProcessId) =>
    configOf(state, id).version === version && configOf(state, id).term === term;
  const isInTerm = (id: ProcessId) => termOf(state, id) === termOf(state, self);
  return (
    rules.configHasSpread(hasQuorum(state, self, hasConfig)) &&
    rules.termHasSpread(hasQuorum(state, self, isInTerm)) &&
    rules.oplogHasSpread(hasRecommitted(state, self))
  );
}

/** A primary installs a new configuration. Its members are one of the `groups`, all of which include the primary. */
function reconfigure(state: ReplicaSet, self: ProcessId, groups: readonly Members[]) {
  if (!leads(state, self) || !mayReconfigure(state, self)) return false;
  const old = configOf(state, self);
  const next = { version: old.version + 1, term: termOf(state, self) };
  return groups
    .filter((members) => rules.quorumsOverlap(old.members, members))
    .map((members) => ({ config: state.config.set(self, { members, ...next }) }));
}

/** A secondary installs a newer configuration from any other server. */
function learnConfig({ isPrimary, config }: ReplicaSet, self: ProcessId, servers: Servers) {
  if (isPrimary.get(self)) return false;
  const own = config.get(self, NO_CONFIG);
  return servers
    .map((id) => config.get(id, NO_CONFIG))
    .filter((other) => isNewer(other, own))
    .map((other) => ({ config: config.set(self, other) }));
}

/** A primary appends a client's write to its log. */
const write = (state: ReplicaSet, self: ProcessId) =>
  leads(state, self) && { log: state.log.set(self, logOf(state, self).push(termOf(state, self))) };

/** A secondary copies the next entry from a longer log that contains its own last entry. */
function replicate(state: ReplicaSet, self: ProcessId, servers: Servers) {
  if (leads(state, self)) return false;
  const own = logOf(state, self);
  return servers
    .map((id) => logOf(state, id))
    .filter((other) => other.size > own.size && lastTerm(other.take(own.size)) === lastTerm(own))
    .map((other) => ({ log: state.log.set(self, own.push(other.get(own.size, 0))) }));
}

/** A secondary removes its last entry if its log diverges from one that ends in a later term. */
function rollBack(state: ReplicaSet, self: ProcessId) {
  if (leads(state, self)) return false;
  const own = logOf(state, self);
  const supersedes = (other: Log) =>
    lastTerm(other) > lastTerm(own) && !other.take(own.size).equals(own);
  return state.log.some(supersedes) && { log: state.log.set(self, own.pop()) };
}

/** A primary commits its last entry, if that is of its own term and a majority has it. */
function commit(state: ReplicaSet, self: ProcessId) {
  if (!leads(state, self) || logOf(state, self).isEmpty()) return false;
  const entry = value({ index: logOf(state, self).size - 1, term: termOf(state, self) });
  return (
    isReplicated(state, self, entry) &&
    !state.committed.has(entry) && { committed: state.committed.add(entry) }
  );
}

/** All servers start as secondaries with the same configuration, which may leave some of them out. */
function initially(servers: Servers, members: Members): ReplicaSet {
  const all = <T>(one: T): PerServer<T> => Map(servers.map((id) => [id, one]));
  const config = all({ members, version: 1, term: 0 });
  return { term: all(0), isPrimary: all(false), config, log: all(EMPTY), committed: Set() };
}

export const mongoReconfig = system({
  name: 'mongo-reconfig',
  parameters: { servers: integer(3, { from: 1, to: 5 }), oplog: true },
  rules,
  define: ({ servers: count, oplog }) => {
    const servers = processes('server', count);
    const groups = allSubsets(servers).filter((group) => !group.isEmpty());
    const groupsWith = Map(servers.map((id) => [id, groups.filter((group) => group.has(id))]));
    return behaviour<ReplicaSet>(
      groups.map((members) => initially(servers, members)),
      {
        elect: forEach(servers, (state, self) => elect(state, self, groupsWith.get(self, []))),
        learnTerm: forEach(servers, (state, self) => learnTerm(state, self, servers)),
        reconfigure: forEach(servers, (state, self) =>
          reconfigure(state, self, groupsWith.get(self, [])),
        ),
        learnConfig: forEach(servers, (state, self) => learnConfig(state, self, servers)),
        ...(oplog && {
          write: forEach(servers, write),
          replicate: forEach(servers, (state, self) => replicate(state, self, servers)),
          rollBack: forEach(servers, rollBack),
          commit: forEach(servers, commit),
        }),
      },
      { symmetric: [servers] },
    );
  },
});
