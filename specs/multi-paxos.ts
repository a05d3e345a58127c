import { type Map, Set } from 'immutable';
import {
  atMost,
  because,
  cells,
  each,
  eachPair,
  eachStep,
  invariant,
  messagesInFlight,
  neverFalls,
  type ProcessId,
  reachable,
  remember,
  type Spec,
  some,
  spec,
  stepInvariant,
} from '../checker/index.ts';
import { Ballot, type Proposal, type Value } from '../models/ballots.ts';
import { multiPaxos, NO_OP } from '../models/multi-paxos.ts';

/** An acceptor has accepted a proposal in an instance, and may have accepted another since. */
interface Accepted {
  readonly by: ProcessId;
  readonly instance: number;
  readonly proposal: Proposal;
}

const observed = remember(multiPaxos, {
  facts: { accepted: Set<Accepted>() },
  by: {
    acceptor: (before, after, by) => ({
      accepted: after.accepted
        .filter((proposal, instance) => !proposal.equals(before.accepted.get(instance)))
        .entrySeq()
        .map(([instance, proposal]) => ({ by, instance, proposal })),
    }),
  },
});

/** By instance: the values that a majority of the acceptors has accepted, each in one ballot. */
const chosen = (accepted: Set<Accepted>, acceptors: number): Map<number, Set<Value>> =>
  accepted
    .groupBy(({ instance }) => instance)
    .map((votes) =>
      votes
        .groupBy(({ proposal }) => proposal)
        .filter((same) => same.count() > acceptors / 2)
        .keySeq()
        .map(({ value }) => value)
        .toSet(),
    )
    .filter((values) => !values.isEmpty())
    .toMap();

export const multiPaxosSpec: Spec = spec(observed, {
  about: 'agreement on a sequence of commands under one leader at a time (Lamport)',
  section: '2. Consensus: Paxos',
  labels: {
    'at most one value is chosen in an instance': 'Agreement',
    'replicas apply the same commands in the same order': 'Total order',
  },
  normalRun: 'a gap is filled with a command that does nothing',
  properties: [
    invariant('at most one value is chosen in an instance', ({ acceptor }, { history }) => {
      const [instance, values] =
        chosen(history.accepted, acceptor.size).findEntry((values) => values.size > 1) ?? [];
      return (
        instance === undefined ||
        because(`majorities have accepted ${values?.join(' and ')} in instance ${instance}`)
      );
    }),
    invariant(
      'replicas apply the same commands in the same order',
      eachPair(
        'replica',
        (one, other) =>
          one.applied.size > other.applied.size ||
          other.applied.take(one.applied.size).equals(one.applied) ||
          because(
            `one has applied ${one.applied.join(', ')}, the other ${other.applied.join(', ')}`,
          ),
      ),
    ),
    invariant(
      'a replica has applied each command whose turn has come',
      each('replica', ({ chosen, applied }) => !chosen.has(applied.size + 1)),
    ),
    invariant('replicas are told only of chosen values', ({ replica, acceptor }, { history }) => {
      const values = chosen(history.accepted, acceptor.size);
      return replica.every(({ chosen }) =>
        chosen.every((value, instance) => values.get(instance)?.has(value) ?? false),
      );
    }),

    stepInvariant(
      'promised ballots never fall',
      eachStep('acceptor', (before, after) => neverFalls(before.promised, after.promised)),
    ),
    stepInvariant(
      'accepted ballots never fall in an instance',
      eachStep('acceptor', (before, after) =>
        before.accepted.every(
          ({ ballot }, instance) => ballot <= (after.accepted.get(instance)?.ballot ?? Ballot.none),
        ),
      ),
    ),

    invariant(
      'a leader is refused only if an acceptor has promised a higher ballot',
      ({ leader, acceptor }) =>
        leader.every(
          ({ phase, ballot }) =>
            phase !== 'refused' || acceptor.some(({ promised }) => promised > ballot),
        ),
    ),

    reachable(
      'a command is applied while one acceptor has taken no part',
      ({ replica, acceptor }) =>
        replica.some(({ applied }) => !applied.isEmpty()) &&
        acceptor.some(({ promised }) => promised === Ballot.none),
    ),
    reachable('an instance is chosen before the one before it', ({ acceptor }, { history }) => {
      const values = chosen(history.accepted, acceptor.size);
      return values.has(2) && !values.has(1);
    }),
    reachable('a gap is filled with a command that does nothing', ({ acceptor }, { history }) => {
      const values = chosen(history.accepted, acceptor.size);
      return values.has(2) && values.get(1, Set<Value>()).has(NO_OP);
    }),
    reachable(
      'a replica knows a command that it may not apply yet',
      some('replica', ({ chosen, applied }) => chosen.size > applied.size),
    ),
    reachable('a new leader finishes two commands that another has begun', ({ leader }) => {
      const second = leader.toList().get(1);
      const finished = second?.slots.count(
        ({ value, stage }) => stage === 'chosen' && value.startsWith('X'),
      );
      return finished === 2;
    }),
    reachable('every replica has applied a command of each of two leaders', ({ replica }) =>
      replica.every(({ applied }) => applied.includes('X1') && applied.includes('Y2')),
    ),
  ],
  storyboard: {
    milestones: {
      leads: each('leader', ({ phase }) => phase === 'leading'),
      'accepts a proposal': eachStep(
        'acceptor',
        (before, after) => !after.accepted.equals(before.accepted),
      ),
      'applies a command': eachStep(
        'replica',
        (before, after) => after.applied.size > before.applied.size,
      ),
    },
    shows: {
      leader: ({ phase, ballot }) => ({ ballot, leads: phase === 'leading' }),
      acceptor: ({ accepted }) => ({
        accepted: cells(
          accepted
            .sortBy((_, instance) => instance)
            .map(({ value, ballot }, instance) => `${instance}: ${value}, ballot ${ballot}`)
            .values(),
        ),
      }),
      replica: ({ applied }) => ({ applied: cells(applied) }),
    },
  },
  crashing: ['leader', 'acceptor'],
  bounds: {
    maxBallot: atMost(2, 'leader', ({ ballot }) => ballot),
    maxInstance: atMost(1, 'leader', ({ slots }) => slots.size),
    inFlight: messagesInFlight(4),
  },
  scopes: {
    'leaders that overlap': { inFlight: 5 },
    'a log with gaps': { acceptors: 2, replicas: 2, maxInstance: 2 },
    'an acceptor or leader that restarts': { crash: 1, restart: 1 },
    'the same leader after a restart': {
      leaders: 1,
      acceptors: 2,
      maxInstance: 2,
      crash: 1,
      restart: 1,
    },
    'a leader that comes back': { maxBallot: 3, inFlight: 5 },
    'each fault once': { inFlight: 3, loss: 1, duplication: 1, crash: 1, restart: 1 },
    'any network': { network: 'any', maxInstance: 2, crash: 'unlimited', restart: 'unlimited' },
    // Commands ascend with the first ballots elsewhere, so a leader could pass by comparing commands in place of ballots.
    'commands that descend': { network: 'any', maxBallot: 3, descending: true },
    // A new leader finds three open instances, or two gaps.
    deep: { acceptors: 2, maxInstance: 3 },
  },
  variants: {
    'forgets-its-promise': {
      forgets: { acceptor: ['promised'] },
      violates: 'at most one value is chosen in an instance',
    },
    'forgets-its-ballot': {
      forgets: { leader: ['nextBallot'] },
      violates: 'at most one value is chosen in an instance',
    },
    'accepting-is-no-promise': {
      set: { promisedBy: (_, { promised }) => promised },
      violates: 'accepted ballots never fall in an instance',
    },
    // A new leader may not learn the chosen value.
    'one-acceptor-is-a-quorum': {
      set: { isQuorum: true },
      violates: 'at most one value is chosen in an instance',
    },
    'forgets-open-instances': {
      set: { lastBegun: 0 },
      violates: 'at most one value is chosen in an instance',
    },
    'fills-what-is-no-gap': {
      set: { valueFor: NO_OP },
      violates: 'at most one value is chosen in an instance',
    },
    'applies-past-a-gap': {
      set: { isNext: true },
      violates: 'replicas apply the same commands in the same order',
    },
  },
});
