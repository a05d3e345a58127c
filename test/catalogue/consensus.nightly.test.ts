import { test } from 'vitest';
import { consensusSpec } from '../../specs/consensus.ts';
import { multiPaxosSpec } from '../../specs/multi-paxos.ts';
import { paxosSpec } from '../../specs/paxos.ts';
import { paxosRefinesConsensusSpec } from '../../specs/paxos-refines-consensus.ts';
import { raftMembershipSpec } from '../../specs/raft-membership.ts';
import { expectSpace, type Space } from '../support/spaces.ts';

/** Bounds smaller than the default ones, with the exact size of the state space and the unreachable witnesses. */
const SPACES: readonly Space[] = [
  {
    // By hand: 2^5 sets of proposals without a choice; else a choice, 2^4 sets beside it, and 2^5 sets of learners.
    spec: consensusSpec,
    set: {},
    states: 2 ** 5 + 5 * 2 ** 4 * 2 ** 5,
    transitions: 11_680,
    unreachable: [],
  },
  {
    // Two ballots without faults, and the network without a bound.
    spec: paxosSpec,
    set: { inFlight: 100 },
    states: 376_184,
    transitions: 2_031_354,
    unreachable: ['a proposer that was refused tries again', 'a value is chosen after a restart'],
  },
  {
    // Proposers crash, too.
    spec: paxosRefinesConsensusSpec,
    set: { inFlight: 4, crash: 1, restart: 1 },
    states: 51_960,
    transitions: 177_858,
    unreachable: [],
  },
  {
    // All faults, one instance: no gaps.
    spec: multiPaxosSpec,
    set: { inFlight: 3, loss: 1, duplication: 1, crash: 1, restart: 1 },
    states: 170_162,
    transitions: 574_779,
    unreachable: [
      'an instance is chosen before the one before it',
      'a gap is filled with a command that does nothing',
      'a replica knows a command that it may not apply yet',
      'a new leader finishes two commands that another has begun',
      'every replica has applied a command of each of two leaders',
    ],
  },
  {
    // The change of a member of three begins in the first term, and no client sends a command.
    spec: raftMembershipSpec,
    set: { staying: 2, maxTerm: 1 },
    states: 20_385,
    transitions: 37_888,
    unreachable: ['one server has replaced another', 'a command is committed during a change'],
  },
];

test.each(SPACES)('$spec.name holds with $set', { timeout: 60_000 }, (space) => expectSpace(space));
