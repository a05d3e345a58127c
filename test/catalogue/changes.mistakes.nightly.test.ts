// A spec must reject the mistakes that real implementations make.
import { expect, test } from 'vitest';
import { checkIn, copyOfCatalogue, deleteLemmas, editModel } from './edited-catalogue.ts';

const HIGHEST_REPORT =
  'a proposer would take the value of the highest ballot that a majority reports (P2c)';

const CATCHES_UP = 'the leader of two servers can bring its follower up to date';

test.each([
  [
    'lost-acknowledgement',
    'two-phase-commit-progress',
    'the coordinator gets every acknowledgement that it awaits',
  ],
  [
    'silent-empty-replica',
    'observed-remove-set-progress',
    'in the end all replicas have the same elements',
  ],
  ['raft-heartbeat-commits-nothing', 'raft', CATCHES_UP],
  ['raft-vote-not-saved', 'raft', 'a server keeps its vote until its term ends'],
  [
    'two-phase-commit-decision-not-saved',
    'two-phase-commit',
    'the coordinator never changes its decision',
  ],
  ['two-phase-commit-end-record', 'two-phase-commit', 'the coordinator never changes its decision'],
  [
    'membership-stale-acknowledgement',
    'raft-membership',
    'followers have the entries that their leader counts as replicated',
  ],
  ['membership-first-configuration', 'raft-membership', 'leaders have every committed entry'],
  ['membership-first-configuration', 'raft-one-server', 'leaders have every committed entry'],
  ['membership-empty-log-forgets', 'raft-one-server', 'at most one server leads in a term'],
  ['membership-command-hides-a-change', 'raft-one-server', 'at most one server leads in a term'],
  [
    'membership-removed-leader-counts-itself',
    'raft-one-server',
    'a leader commits an entry of its own term, which majorities have',
  ],
  [
    'membership-removed-leader-counts-itself-for-commands',
    'raft-one-server',
    'leaders have every committed entry',
  ],
  ['reads-half-is-a-majority', 'raft-reads', 'what is applied is in the logs of a majority'],
  ['reads-stale-vote', 'raft-reads', 'at most one server leads in a term'],
  ['paxos-second-quorum', 'paxos', 'a ballot has one value'],
  ['paxos-shared-ballots', 'paxos', 'no two proposers have the same ballot'],
  ['paxos-running-maximum', 'paxos', HIGHEST_REPORT],
  ['paxos-most-frequent-value', 'paxos', HIGHEST_REPORT],
  [
    'quorum-unsaved-write-back',
    'quorum',
    'a read never returns an older version than an earlier read',
  ],
  [
    'fencing-release-frees-any-holder',
    'fencing',
    'a holder loses the lock only when its lease ends',
  ],
])('the mistake %s fails %s', async (patch, spec, property) => {
  const { code, violated } = await checkIn(copyOfCatalogue(patch), spec);
  expect(violated).toContain(property);
  expect(code).toBe(1);
});

test('a leader that never gets past an inherited entry fails raft-progress', async () => {
  const { code, outcome } = await checkIn(copyOfCatalogue('commit-loop'), 'raft-progress');
  expect({ code, outcome }).toEqual({ code: 1, outcome: 'violated' });
});

test('a read that joins the round of heartbeats under way fails raft-reads', async () => {
  const project = copyOfCatalogue();
  editModel(project, 'raft-reads', '(_isUnderWay: boolean) => true', '(is: boolean) => !is');
  expect(await checkIn(project, 'raft-reads')).toMatchObject({
    code: 1,
    violated: ['a read returns the last write that was completed before it began'],
  });
});

test('a proposer that takes the most frequent value fails paxos-three-ballots without the lemmas', async () => {
  const project = copyOfCatalogue('paxos-most-frequent-value');
  deleteLemmas(project);
  expect(await checkIn(project, 'paxos-three-ballots')).toMatchObject({
    code: 1,
    violated: ['at most one value is chosen'],
  });
});

test('proposers that share a ballot violate Agreement, without the lemmas', async () => {
  const project = copyOfCatalogue('paxos-shared-ballots');
  deleteLemmas(project);
  expect(await checkIn(project, 'paxos', 'five proposers')).toMatchObject({
    code: 1,
    violated: ['at most one value is chosen'],
  });
});

test.each([
  {
    mistake: 'a proposer that overlooks the highest of four promises',
    spec: 'paxos',
    scope: 'five proposers',
    right: 'highest(accepted)',
    wrong: 'highest(accepted.sortBy(({ ballot }) => ballot).take(3))',
    lemma: HIGHEST_REPORT,
  },
  {
    mistake: 'a numbering of ballots for only four proposers',
    spec: 'paxos',
    scope: 'five proposers',
    right: 'rules.ballotAfter(ballot, proposers)',
    wrong: 'rules.ballotAfter(ballot, proposers.slice(0, 4))',
    lemma: 'no two proposers have the same ballot',
  },
  {
    mistake: 'a follower that learns only of the first commit',
    spec: 'raft',
    scope: 'a long log',
    right: 'known > follower.commitIndex ?',
    wrong: 'follower.commitIndex === 0 ?',
    lemma: CATCHES_UP,
  },
  {
    mistake: 'a leader that never walks back to the first entry',
    spec: 'raft',
    scope: 'a long log',
    right: 'leader.nextIndex.set(peer, index)',
    wrong: 'leader.nextIndex.set(peer, Math.max(index, 2))',
    lemma: CATCHES_UP,
  },
])('$mistake fails a lemma of $spec', async ({ spec, scope, right, wrong, lemma }) => {
  const project = copyOfCatalogue();
  editModel(project, spec, right, wrong);
  expect(await checkIn(project, spec, scope)).toMatchObject({ code: 1, violated: [lemma] });
});

// The lemmas build their own requests, so only the witness notices that the leader sends none.
test('a leader that sends nothing to a follower with its whole log misses a witness of raft', async () => {
  const project = copyOfCatalogue();
  const next = 'const next = nextFor(peer, server);';
  editModel(
    project,
    'raft',
    next,
    `${next} if (server.matchIndex.get(peer) === server.log.size) return [];`,
  );
  const { code, properties } = await checkIn(project, 'raft');
  expect(properties).toContainEqual(
    expect.objectContaining({
      name: "a follower commits its leader's whole log in a step that adds no entry",
      status: 'unreachable',
    }),
  );
  expect(code).toBe(1);
});

// The other scopes of these specs pass each of these mistakes.
test.each([
  ['fenced-update-second-answer', 'fenced-update', 'the stock only falls, by one at a time'],
  ['ring-election-copied-list', 'ring-election', 'all know the same leader, the highest node'],
])('the mistake %s fails %s under any network', async (patch, spec, property) => {
  expect(await checkIn(copyOfCatalogue(patch), spec)).toMatchObject({
    code: 1,
    scope: 'any network',
    violated: [property],
  });
});

test('a release that frees any holder violates Exclusive grants, without the lemmas', async () => {
  const project = copyOfCatalogue('fencing-release-frees-any-holder');
  deleteLemmas(project);
  expect(await checkIn(project, 'fencing')).toMatchObject({
    code: 1,
    violated: ['the lock is only granted when it is free'],
  });
});
