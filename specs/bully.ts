import {
  because,
  eachStep,
  eventuallyAlways,
  invariant,
  reachable,
  reachableStep,
  type Spec,
  spec,
  stepInvariant,
  weak,
} from '../checker/index.ts';
import { bully } from '../models/bully.ts';

/** The phases of timers do not matter: the leader announces itself in every tick, which restarts the others' timers. */
export const bullySpec: Spec = spec(bully, {
  about: 'the bully algorithm elects the highest live node (Garcia-Molina)',
  section: '5. Leader election',
  normalRun: 'the leader has crashed, and all others follow the next lower node',
  properties: [
    // An old leader may lead until the announcement of the new one arrives.
    invariant(
      'when all messages have arrived, at most one node leads',
      ({ node }, { isUp, inFlight }) => {
        const leaders = node.filter(({ at }, id) => at === 'leading' && isUp(id));
        return (
          leaders.size <= 1 ||
          !inFlight.isEmpty() ||
          because(`${leaders.keySeq().join(' and ')} lead at once`)
        );
      },
    ),
    // A higher node that has restarted holds an election first.
    invariant(
      'a leader is the highest node that is up, until a node restarts',
      ({ node }, { isUp, faults }) => {
        const up = node.filter((_, id) => isUp(id));
        const wrong = up.butLast().findKey(({ at }) => at === 'leading');
        return (
          wrong === undefined ||
          faults.restart > 0 ||
          because(`${wrong} leads, and a higher node is up`)
        );
      },
    ),
    // A leader that gives way to a restarted node is followed until all have heard of that.
    invariant(
      'a node follows only one that leads, or has crashed, until a node restarts',
      ({ node }, { isUp, faults }) =>
        faults.restart > 0 ||
        node.every(
          ({ leader }) => leader === null || !isUp(leader) || node.get(leader)?.at === 'leading',
        ),
    ),
    // These two limit the confusion after a restart.
    stepInvariant(
      'a node that restarts holds an election, and follows no old leader',
      eachStep(
        'node',
        (_, { at, leader }, { kind }) => kind !== 'restart' || (at === 'asking' && leader === null),
      ),
    ),
    invariant(
      'once no node lacks a leader and all messages have arrived, only the highest node that is up leads',
      ({ node }, { isUp, inFlight }) => {
        const up = node.filter((_, id) => isUp(id));
        const isSettled =
          inFlight.isEmpty() && up.every(({ leader }) => leader !== null && isUp(leader));
        return !isSettled || up.butLast().every(({ at }) => at !== 'leading');
      },
    ),
    eventuallyAlways(
      'in the end all follow the highest node that is up',
      ({ node }, { isUp }) => {
        const up = node.filter((_, id) => isUp(id));
        return up.every(({ leader }) => leader === up.keySeq().last());
      },
      { fairness: weak('deliver', 'timer wait', 'tick') },
    ),

    reachable(
      'the leader has crashed, and all others follow the next lower node',
      ({ node }, { isUp, faults }) => {
        const others = node.butLast();
        return (
          faults.restart === 0 &&
          others.size > 1 &&
          others.every(({ leader }, id) => isUp(id) && leader === others.keySeq().last())
        );
      },
    ),
    reachableStep(
      'a leader gives way to a higher node that has restarted',
      eachStep('node', (before, after) => before.at === 'leading' && after.at === 'following'),
    ),
  ],
  labels: {
    'when all messages have arrived, at most one node leads': 'Uniqueness',
    'in the end all follow the highest node that is up': 'Eventual leadership',
  },
  synchronous: true,
  equalMessages: 'merged',
  scopes: {
    'three nodes': { crash: 2, restart: 2 },
    'four nodes': { nodes: 4, crash: 1, restart: 1 },
  },
  spare: {
    givesWay: 'no answer arrives too late',
    'higher in node recover': 'it asks again if no leader is announced',
  },
  variants: {
    // The protocol is unchanged: in this environment nodes wrongly assume that others have crashed.
    'early-timeouts': {
      set: { synchronous: false, crash: 0 },
      violates: 'when all messages have arrived, at most one node leads',
    },
    'ignores-answers': {
      set: { givesWay: false },
      violates: 'when all messages have arrived, at most one node leads',
    },
    'paused-leader': {
      set: { pause: 1, crash: 0 },
      violates: 'when all messages have arrived, at most one node leads',
    },
  },
});
