// Variants can only replace rules. These bugs are edits of a model's source, as a user who copies it would make them.
import { expect, test } from 'vitest';
import { checkIn, copyOfCatalogue, editModel } from './edited-catalogue.ts';

interface Bug {
  readonly spec: string;
  /** The edited model, if its name is not that of the spec. */
  readonly model?: string;
  /** The default scope that shows the bug, if those before it take long. */
  readonly scope?: string;
  readonly right: string;
  readonly wrong: string;
  /** The property or witness that must fail. */
  readonly name: string;
  readonly status?: string;
}

const BUGS: readonly Bug[] = [
  {
    spec: 'raft',
    scope: 'a long log',
    right: 'log.slice(prevIndex, prevIndex + 1)',
    wrong:
      'termAt(log, prevIndex + 1) === term ? log.takeLast(1) : log.slice(prevIndex, prevIndex + 1)',
    name: 'logs that share an entry are equal up to it',
  },
  {
    spec: 'raft-progress',
    scope: 'four servers, and two entries of one term',
    model: 'raft',
    right: 'lastIndex >= voter.size',
    wrong: 'lastIndex === voter.size',
    name: 'a server would vote for a longer log that begins with its own',
  },
  {
    spec: 'raft-progress',
    scope: 'four servers, and two entries of one term',
    model: 'raft',
    right: 'match >= index',
    wrong: 'match === index',
    name: 'a leader would commit what a majority has, even if one follower got ahead of the others',
  },
  {
    spec: 'paxos',
    scope: 'a torn write',
    model: 'ballots',
    right: 'maxBy(({ ballot }) => ballot)',
    wrong: 'maxBy(({ value }) => value)',
    name: 'a proposal has the value of anything chosen in a lower ballot (P2b)',
  },
  {
    spec: 'zookeeper-lock',
    right: '? step({ token },',
    wrong: '? step({ token: seen || token },',
    name: 'the storage accepts no older token after a newer one',
  },
  {
    spec: 'fencing',
    right: ", send(from, { kind: 'written', token })",
    wrong: '',
    name: 'the storage acknowledges a write',
    status: 'unreachable',
  },
  {
    spec: 'fencing-progress',
    model: 'fencing',
    right: "send(from, { kind: 'refused' })",
    wrong: "send(from, { kind: 'refused' }), start('lease', lease)",
    name: 'a lock that is held becomes free',
  },
  {
    spec: 'write-ahead-log',
    right: 'database.toUndo.last()',
    wrong: 'database.toUndo.rest().last()',
    name: 'recovery ends',
  },
  {
    spec: 'redlock',
    scope: 'a process crashes',
    right: 'ask(first, id)',
    wrong: "send(first, { kind: 'set', id })",
    name: 'an attempt ends, even if a server stays down',
  },
  {
    spec: 'quorum',
    right: 'answers.size >= r',
    wrong: 'answers.size > r',
    name: 'no client still waits once it has R answers or W acknowledgements',
  },
  {
    spec: 'hinted-handoff',
    right: "sendAll(all('owner'), { kind: 'store', version }),",
    wrong: '',
    name: 'the owner acknowledges a direct write to the coordinator',
    status: 'unreachable',
  },
  {
    spec: 'multi-paxos',
    scope: 'commands that descend',
    right: 'highest(accepted)?.value',
    wrong: 'accepted.map(({ value }) => value).max()',
    name: 'at most one value is chosen in an instance',
  },
  {
    spec: 'etcd-raft',
    scope: 'two entries of one term',
    right: 'concat(entries.skip(known))',
    wrong: 'concat(entries.skip(known).sortBy(isChange).sortBy(({ term }) => term))',
    name: 'servers commit the same entries',
  },
  {
    spec: 'etcd-raft',
    scope: 'two entries of one term',
    right: "server.role === 'leader' ? commit(rest) : rest",
    wrong: 'rest',
    name: 'a leader commits an entry of its term once a majority has acknowledged it',
  },
  {
    spec: 'raft-one-server',
    model: 'raft-membership',
    right: 'Set([self, ...',
    wrong: 'Set([...(matchIndex.some((match) => match < index) ? [] : [self]), ...',
    name: 'a leader commits its log once majorities have acknowledged it',
  },
  {
    spec: 'raft-one-server',
    model: 'raft-membership',
    scope: 'a command, under any network',
    right: 'lastIndex >= log.size',
    wrong: 'lastIndex > log.findLastIndex((entry, at) => !isCommand(entry, at, log))',
    name: 'leaders have every committed entry',
  },
  {
    spec: 'raft-one-server',
    model: 'raft-membership',
    scope: 'a command, under any network',
    right: 'log.take(commitIndex).last()?.term === term',
    wrong:
      'log.some((entry, at) => entry.term === term && (at < commitIndex || isCommand(entry, at, log)))',
    name: 'a leader changes the members only after it has committed an entry of its term',
  },
  {
    spec: 'raft-membership',
    scope: 'a command, under any network',
    right: 'holders(at + 1), configuration)',
    wrong: 'holders(at + 1), isCommand(entry, at, log) ? configuration.take(1) : configuration)',
    name: 'a leader commits an entry of its own term, which majorities have',
  },
  {
    spec: 'raft-reads',
    scope: 'two elections, under any network',
    right: 'isUpToDate(log, server.log)',
    wrong: 'log.size >= server.log.size',
    name: 'what is applied is in the logs of a majority',
  },
  {
    spec: 'raft-reads',
    scope: 'four servers, without crashes',
    right: 'votes: Set([self])',
    wrong: 'votes: server.votes.add(self)',
    name: 'at most one server leads in a term',
  },
  {
    spec: 'read-repair',
    model: 'versions',
    right: "step({ version }, send(from, { kind: 'answer'",
    wrong: "version.number > 0 && step({ version }, send(from, { kind: 'answer'",
    name: 'a read waits only while it lacks R answers and more are on their way',
  },
  {
    spec: 'gossip-detector',
    scope: 'a node is paused',
    right: 'next === undefined ?',
    wrong: 'next === undefined || node.suspected.has(next) ?',
    name: 'every running node continues to gossip',
  },
  {
    spec: 'gossip-detector',
    scope: 'a node is paused',
    right: 'suspected.subtract(alive)',
    wrong: 'suspected.subtract(alive.slice(0, 1))',
    name: 'a new heartbeat ends a suspicion, whoever passes it on',
  },
  {
    spec: 'anti-entropy',
    right: '(_, key) => different.includes(key)',
    wrong: '({ number }) => number > 0 && !different.isEmpty()',
    name: 'a new comparison would send no key on which the nodes agree',
  },
  {
    spec: 'circuit-breaker',
    right: "send(from, { kind: 'refusal' })",
    wrong:
      "send(from, { kind: 'refusal' }), breaker.at === 'open' && sendAll(all('service'), { kind: 'request', client: from })",
    name: 'the service gets only the calls that the breaker has let through, unless a message is late or repeated',
  },
  {
    spec: 'bully',
    right: 'recover: (_, context) => holdElection(context)',
    wrong: 'recover: ({ leader }) => follow(leader)',
    name: 'a node that restarts holds an election, and follows no old leader',
  },
  {
    spec: 'heartbeat-detector',
    right: "recover: (_, { all }) => beat(all('monitor'))",
    wrong: "recover: () => step('running', start('heartbeat', 3 * interval))",
    name: 'only crashed nodes are suspected (accuracy)',
  },
  {
    spec: 'zookeeper-election',
    right: '{ ...member, role, epoch } : member;',
    wrong: "{ ...member, role, epoch } : { ...member, role: 'follower' };",
    name: 'no member obeys an earlier leader after a later one',
  },
  {
    spec: 'anti-entropy',
    right: 'versions.get(key, own)',
    wrong: "versions.has(key) ? versions.get('b', versions.get(key, own)) : own",
    name: 'a repair copies the version that the other node has for the same key',
  },
  {
    spec: 'read-repair',
    right: 'reader.answers.has(from)',
    wrong: 'reader.answers.has(from) || isNewer(reader.version, version)',
    name: 'a reader keeps every answer that arrives before its repair, if no message is lost',
  },
  {
    spec: 'read-repair',
    right: "{ kind: 'store', version }",
    wrong: "{ kind: 'store', version: { ...version, value: reader.version.value } }",
    name: 'a repair has the number and the value of one answer',
  },
];

test.each(BUGS)(
  'the check of $spec fails by $name',
  async ({ spec, model = spec, scope, right, wrong, name, status = 'violated' }) => {
    const project = copyOfCatalogue();
    editModel(project, model, right, wrong);
    const { code, properties } = await checkIn(project, spec, scope);
    expect(properties).toContainEqual(expect.objectContaining({ name, status }));
    expect(code).not.toBe(0);
  },
);
