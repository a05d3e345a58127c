import {
  eventuallyAlways,
  leadsTo,
  reachable,
  type Spec,
  spec,
  strong,
  weak,
} from '../checker/index.ts';
import { type Orchestrator, sagaOrchestration } from '../models/saga-orchestration.ts';
import { STEPS } from '../models/saga-services.ts';
import { anyIsComplete, anyIsUndoneFromShipping, isEnded } from './saga-properties.ts';

const isUnderWay = ({ sagas }: Orchestrator): boolean =>
  sagas.some(({ at }) => at === 'forward' || at === 'backward');

/** Crashed processes restart, and a command that is repeated for ever finally arrives. There are no assumptions about customers. */
const fairness = [
  weak('restart', 'commandAgain'),
  strong(
    'receive attempt',
    'receive compensate',
    'receive done',
    'receive refused',
    'receive undone',
  ),
];

/**
 * The same model as in `saga-orchestration`, in a separate spec because liveness needs a state space without bounds. With two
 * orders it would be too large.
 */
export const sagaOrchestrationProgressSpec: Spec = spec(sagaOrchestration, {
  name: 'saga-orchestration-progress',
  about: 'an orchestrated saga terminates even if messages are lost',
  section: '3. Atomic commit and sagas',
  properties: [
    // Initially nothing is done, which looks like a complete compensation. So the property is about the state from some time on.
    eventuallyAlways('the saga ends complete or compensated', (view) => isEnded(view) === true, {
      fairness,
    }),
    leadsTo(
      'the orchestrator learns the end of every saga that has begun',
      ({ orchestrator }) => orchestrator.some(isUnderWay),
      ({ orchestrator }) => !orchestrator.some(isUnderWay),
      { fairness },
    ),
    reachable(
      'an order is complete, after a restart',
      (view, { faults }) => anyIsComplete(view) && faults.restart > 0,
    ),
    reachable(
      'all steps of an order are compensated when shipping refuses, after a restart',
      (view, { faults }) => anyIsUndoneFromShipping(view) && faults.restart > 0,
    ),
  ],
  labels: { 'the saga ends complete or compensated': 'Semantic atomicity' },
  equalMessages: 'merged',
  crashing: ['orchestrator', ...STEPS],
  scopes: {
    'any message may be lost': { orders: 1, loss: 'unlimited', crash: 1, restart: 1 },
  },
  spare: { everything: 'the safety properties are in saga-orchestration' },
  accept: {
    'constant-rule: isSoldOut': 'a single order always gets the item; saga-orchestration has two',
    'unreached-branch: serviceRules.isSoldOut(service) in attempt':
      'a single order always gets the item; saga-orchestration has two',
  },
  variants: {
    // The protocol is unchanged, but the orchestrator does not restart.
    'orchestrator-stays-down': {
      set: { restart: 0 },
      violates: 'the saga ends complete or compensated',
    },
    'no-durable-log': {
      forgets: { orchestrator: ['sagas'] },
      violates: 'the saga ends complete or compensated',
    },
  },
});
