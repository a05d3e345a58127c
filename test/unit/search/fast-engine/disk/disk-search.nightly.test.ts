import { test } from 'vitest';
import { configure } from '../../../../../checker/language/spec/configuration.ts';
import { paxosSpec } from '../../../../../specs/paxos.ts';
import { raftSpec } from '../../../../../specs/raft.ts';
import { twoPhaseCommitSpec } from '../../../../bench/models/two-phase-commit.ts';
import { expectSame, expectSameAfterKills } from './same-as-in-memory.ts';

/** Settings with so many processes that keys need folds. */
const MANY = { proposers: 5, acceptors: 5, learners: 3, inFlight: 8, maxBallot: 5 };

test.each([
  ['Raft', raftSpec, undefined, { maxTerm: 1, maxLog: 1, loss: 0, duplication: 0 }, false],
  ['Raft, orbits', raftSpec, undefined, { maxTerm: 1, maxLog: 1 }, true],
  ['Raft that forgets votes', raftSpec, 'vote-not-durable', {}, false],
  ['Raft that forgets votes, orbits', raftSpec, 'vote-not-durable', {}, true],
  ['two-phase commit', twoPhaseCommitSpec, undefined, { managers: 6 }, false],
  ['two-phase commit, orbits', twoPhaseCommitSpec, undefined, { managers: 6 }, true],
  ['Paxos', paxosSpec, undefined, {}, false],
  ['Paxos of many, whose keys are folded', paxosSpec, undefined, MANY, false],
] as const)('a search on disk finds the same on %s', (_, spec, variant, settings, symmetry) =>
  expectSame(
    () => configure(spec, { variant, set: settings }),
    { symmetry, limits: { states: 20_000 } },
    4_000,
  ),
);

test.each([
  ['Raft', raftSpec, undefined, { maxTerm: 1, maxLog: 1, loss: 0, duplication: 0 }, false],
  ['Raft, orbits', raftSpec, undefined, { maxTerm: 1, maxLog: 1 }, true],
  ['Raft that forgets votes, orbits', raftSpec, 'vote-not-durable', {}, true],
  ['two-phase commit, orbits', twoPhaseCommitSpec, undefined, { managers: 6 }, true],
  ['Paxos', paxosSpec, undefined, {}, false],
  ['Paxos of many, whose keys are folded', paxosSpec, undefined, MANY, false],
] as const)(
  'a search that is killed goes on, and finds the same, on %s',
  (_, spec, variant, settings, symmetry) =>
    expectSameAfterKills(
      () => configure(spec, { variant, set: settings }),
      { symmetry, limits: { states: 20_000 } },
      4_000,
      [40, 200, 0, 500, 100],
    ),
);

test('a larger search on disk finds the same', () =>
  expectSame(() => configure(twoPhaseCommitSpec, { set: { managers: 7 } }), {}, 50_000));
