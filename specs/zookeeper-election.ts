import { Set } from 'immutable';
import {
  because,
  eachPair,
  eachStep,
  eventuallyAlways,
  invariant,
  neverFalls,
  reachable,
  remember,
  type Spec,
  spec,
  stepInvariant,
  weak,
} from '../checker/index.ts';
import { type Member, zookeeperElection } from '../models/zookeeper-election.ts';
import {
  areFirst,
  isQuiet,
  numbersRise,
  type Woken,
  wakesOneAtMost,
  wakeUps,
  wasWoken,
  withSession,
} from './zookeeper-line.ts';

/** The members that were notified of a deleted node while others continued to wait. */
const observed = remember(zookeeperElection, {
  facts: { woken: Set<Woken>() },
  by: {
    zookeeper: (before, after) => (after.watches.isEmpty() ? {} : wakeUps(before, after)),
  },
});

const leads = ({ role }: Member): boolean => role === 'leader';

/**
 * Sessions expire at any moment, without a notification to the member. So two members may lead at once, which is a witness. The
 * epoch determines which of them the others obey.
 */
export const zookeeperElectionSpec: Spec = spec(observed, {
  about: 'the member with the lowest ephemeral node is the leader',
  section: '5. Leader election',
  normalRun: 'the session of the leader expires, and the next in line leads',
  properties: [
    invariant('at most one member with a session leads', ({ member, zookeeper }) => {
      const leaders = withSession(member, zookeeper).filter(leads);
      return leaders.size <= 1 || because(`${leaders.keySeq().join(' and ')} lead at once`);
    }),
    invariant('a leader with a session has the lowest node', ({ member, zookeeper }) =>
      areFirst(withSession(member, zookeeper).filter(leads), zookeeper),
    ),
    // An old leader that learns of a later epoch does not continue in that epoch.
    invariant(
      'no two members lead in one epoch',
      eachPair('member', (one, other) => !leads(one) || !leads(other) || one.epoch !== other.epoch),
    ),
    stepInvariant(
      'each node has a higher number than all before',
      eachStep('zookeeper', numbersRise),
    ),
    stepInvariant(
      'when a session expires, at most one member is notified',
      eachStep('zookeeper', wakesOneAtMost),
    ),
    stepInvariant(
      'no member obeys an earlier leader after a later one',
      eachStep('member', (before, after) =>
        leads(before) && !leads(after) && after.epoch === before.epoch
          ? because(`it steps down, but knows no later epoch than its own, ${before.epoch}`)
          : neverFalls(before.epoch, after.epoch),
      ),
    ),
    eventuallyAlways(
      'in the end all members with a session follow one of them',
      ({ member, zookeeper }) => {
        const left = withSession(member, zookeeper);
        const leader = left.find(leads);
        return left.every(({ epoch }) => epoch === leader?.epoch);
      },
      { fairness: weak('deliver', 'order') },
    ),
    eventuallyAlways(
      'an old leader gives up in the end',
      ({ member }) => member.count(leads) <= 1,
      { fairness: weak('deliver', 'order') },
    ),
    eventuallyAlways('waiting clients do not poll', isQuiet, {
      fairness: weak('deliver'),
    }),

    reachable(
      'the session of the leader expires, and the next in line leads',
      ({ member, zookeeper }, { history }) =>
        // The old leader does not know its expired session yet.
        member.count(leads) === 2 &&
        member.some(
          (one, id) =>
            leads(one) &&
            wasWoken(id, history.woken) &&
            zookeeper.some(({ watches }) => watches.includes(one.epoch)),
        ),
    ),
    reachable(
      'two members lead at once, and one has no session',
      eachPair('member', (one, other) => leads(one) && leads(other)),
    ),
  ],
  labels: {
    'no two members lead in one epoch': 'Election Safety',
    'when a session expires, at most one member is notified': 'No herd effect',
    'in the end all members with a session follow one of them': 'Eventual leadership',
  },
  network: 'fifo',
  equalMessages: 'merged',
  scopes: { 'two members': { members: 2 }, 'three members': {} },
  spare: {
    'maySpeak in zookeeper getChildren': 'a member whose node is deleted is not first in line',
  },
  variants: {
    // The herd effect: a deletion notifies all members.
    'all-watch-the-leader': {
      set: { watched: (own, nodes) => nodes.min() ?? own },
      violates: 'when a session expires, at most one member is notified',
    },
    // The leader does not know that its session has expired.
    'orders-without-epochs': {
      set: { isCurrent: true },
      violates: 'no member obeys an earlier leader after a later one',
    },
    'epochs-used-again': {
      set: { nextNumber: (_, nodes) => (nodes.keySeq().max() ?? 0) + 1 },
      violates: 'each node has a higher number than all before',
    },
    'waits-without-checking-again': {
      set: { looksAgain: false },
      violates: 'in the end all members with a session follow one of them',
    },
  },
});
