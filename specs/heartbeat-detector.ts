import {
  because,
  eachStep,
  eventuallyAlways,
  invariant,
  type ProcessId,
  reachable,
  reachableStep,
  type Spec,
  spec,
  stepsOf,
  weak,
} from '../checker/index.ts';
import { heartbeatDetector } from '../models/heartbeat-detector.ts';

/** Time passes, timers are served, and heartbeats arrive unless they are lost. */
const fairness = weak('tick', 'deliver', stepsOf('node'), stepsOf('monitor'));

/** The phases of timers do not matter: the monitor has a separate timer for each node, which that node's heartbeats restart. */
export const heartbeatDetectorSpec: Spec = spec(heartbeatDetector, {
  about: 'a failure detector that suspects a node when its heartbeats stop',
  section: '9. Failure models and detection',
  normalRun: 'the node that has crashed is suspected, the other is not',
  properties: [
    eventuallyAlways(
      'a node that stays down is suspected in the end (completeness)',
      ({ node, monitor }, { isUp }) =>
        monitor.every(({ suspected }) => node.every((_, id) => isUp(id) || suspected.has(id))),
      { fairness },
    ),
    eventuallyAlways(
      'a node that stays up is trusted in the end (eventual accuracy)',
      ({ monitor }, { isUp }) =>
        monitor.every(({ suspected }) => !suspected.some((id) => isUp(id))),
      { fairness },
    ),
    invariant(
      'only crashed nodes are suspected (accuracy)',
      ({ monitor }, { isUp, faults, inFlight }) => {
        // After a restart, a suspicion that was correct remains until a heartbeat arrives.
        const isReturning = (id: ProcessId) =>
          faults.restart > 0 && (faults.loss > 0 || inFlight.some(({ from }) => from === id));
        const wronged = monitor.first()?.suspected.find((id) => isUp(id) && !isReturning(id));
        return wronged === undefined || because(`${wronged} is suspected, but is up`);
      },
    ),

    reachable(
      'the node that has crashed is suspected, the other is not',
      ({ node, monitor }, { isUp, faults }) =>
        faults.crash === 1 &&
        monitor.every(
          ({ suspected }) =>
            suspected.size === 1 && node.every((_, id) => isUp(id) !== suspected.has(id)),
        ),
    ),
    reachableStep(
      'a node that has restarted is trusted again',
      eachStep('monitor', (before, after) => after.suspected.size < before.suspected.size),
    ),
  ],
  labels: {
    'a node that stays down is suspected in the end (completeness)': 'Strong completeness',
    'a node that stays up is trusted in the end (eventual accuracy)': 'Eventual strong accuracy',
    'only crashed nodes are suspected (accuracy)': 'Strong accuracy',
  },
  crashing: ['node'],
  synchronous: true,
  scopes: {
    'nodes crash and restart': { crash: 2, restart: 1 },
    'heartbeats are delayed': { delay: 1, late: 1, crash: 1 },
    'heartbeats are lost': { losses: 1, loss: 1, crash: 1 },
  },
  spare: {
    'timeout in monitor initial':
      'the first heartbeats are sent at once, so a shorter one would do',
  },
  variants: {
    // The detector is unchanged: its assumptions do not hold in this environment.
    'delay-without-bound': {
      set: { nodes: 1, late: 'unlimited' },
      violates: 'only crashed nodes are suspected (accuracy)',
    },
    'paused-node': {
      set: { nodes: 1, pause: 1 },
      violates: 'only crashed nodes are suspected (accuracy)',
    },
    'no-time-for-the-way': {
      set: { nodes: 1, timeout: ({ interval, losses }) => interval * (losses + 1) },
      violates: 'only crashed nodes are suspected (accuracy)',
    },
    'suspects-for-ever': {
      set: { nodes: 1, afterHeartbeat: ({ suspected }) => suspected },
      violates: 'a node that stays up is trusted in the end (eventual accuracy)',
    },
  },
});
