import { List, Map, Set } from 'immutable';
import { describe, expect, test } from 'vitest';
import type { ProcessId } from '../../checker/index.ts';
import {
  Entry,
  type Log,
  raftMembership,
  raftOneServer,
  Server,
} from '../../models/raft-membership.ts';
import { processesOf } from './processes.ts';

const joint = processesOf(raftMembership, { staying: 1, leaving: 2, joining: 1 });
const oneServer = processesOf(raftOneServer, { staying: 1, leaving: 2, joining: 1 });
const [stays, leaves, leavesToo, joins] = joint.all('server') as [
  ProcessId,
  ProcessId,
  ProcessId,
  ProcessId,
];

const entry = (...groups: readonly ProcessId[][]) =>
  Entry({ configuration: groups.length === 0 ? null : List(groups.map((group) => Set(group))) });
const OLD = entry([stays, leaves, leavesToo]);
const JOINT = entry([stays, leaves, leavesToo], [stays, joins]);
const NEW = entry([stays, joins]);

const leader = (log: Log, commitIndex = log.size, fields: Partial<Server> = {}) =>
  Server({ role: 'leader', log, commitIndex, ...fields });

/** The entries that the leader may append next. */
const nextBy = (servers: typeof joint, server: Server) =>
  servers.act(stays, 'changeMembers', server).map(({ next }) => Server(next as Server).log.last());

test('joint consensus goes from the old over the joint to the new configuration', () => {
  expect(nextBy(joint, leader(List([OLD])))).toEqual([JOINT]);
  expect(nextBy(joint, leader(List([OLD, JOINT]), 1))).toEqual([]);
  expect(nextBy(joint, leader(List([OLD, JOINT])))).toEqual([NEW]);
  expect(nextBy(joint, leader(List([OLD, JOINT, NEW])))).toEqual([]);
});

test('without it, one server is added or removed at a time', () => {
  const added = entry([stays, leaves, leavesToo, joins]);
  const removed = [entry([stays, leavesToo]), entry([stays, leaves])];
  expect(nextBy(oneServer, leader(List([OLD])))).toEqual([added, ...removed]);
  expect(nextBy(oneServer, leader(List([OLD, added]), 1))).toEqual([]);
});

test('a leader accepts commands during a change, and does not count a blank entry as one', () => {
  const servers = processesOf(raftOneServer, { staying: 1, leaving: 2, joining: 1, commands: 1 });
  const term = OLD.term.next;
  const empty = Entry({ term });
  const log = List([OLD, empty, entry([stays, leaves]).set('term', term)]);
  const request = (server: Server, among = servers) =>
    among.act(stays, 'clientRequest', server).map(({ next }) => next);
  const before = leader(log, 2, { term });
  const after = before.set('log', log.push(empty));
  expect(request(before)).toEqual([after]);
  expect(request(after)).toEqual([]);
  expect(request(before.set('role', 'follower'))).toEqual([]);
  expect(request(before, oneServer)).toEqual([]);
});

describe('a joint configuration decides by majorities of both groups', () => {
  const log = List([OLD, JOINT]);

  test.each([
    { others: [leaves, leavesToo], commitIndex: 1 },
    { others: [joins], commitIndex: 1 },
    { others: [leaves, joins], commitIndex: 2 },
  ])('with $others it commits up to $commitIndex', ({ others, commitIndex }) => {
    const matchIndex = Map(others.slice(1).map((one) => [one, 2]));
    const message = { kind: 'appended', term: OLD.term, index: 2 };
    const result = joint.receive(stays, leader(log, 1, { matchIndex }), others[0]!, message);
    expect(result?.next).toMatchObject({ commitIndex });
  });
});

test('a leader outside of the new configuration steps down when this is committed', () => {
  const message = { kind: 'appended', term: OLD.term, index: 3 };
  const server = leader(List([OLD, JOINT, NEW]), 2, { matchIndex: Map([[stays, 3]]) });
  const result = joint.receive(leaves, server, joins, message);
  expect(result?.next).toMatchObject({ role: 'follower', commitIndex: 3 });
});
