import {
  atMost,
  because,
  eachPair,
  eachStep,
  invariant,
  messagesInFlight,
  reachable,
  reachableStep,
  type Spec,
  spec,
  stepInvariant,
} from '../../checker/index.ts';
import { COMMITTED, earlyEpoch } from '../../models/field-bugs/early-epoch.ts';

export const earlyEpochSpec: Spec = spec(earlyEpoch, {
  about: "a follower must write a new leader's log before its epoch",
  section: '11. Real-world bugs',
  normalRun: 'every server has the transaction',
  properties: [
    stepInvariant(
      'a committed transaction is never truncated',
      eachStep(
        'server',
        (before, after) =>
          !before.log.includes(COMMITTED) ||
          after.log.includes(COMMITTED) ||
          because(
            `it drops the committed transaction ${COMMITTED} in epoch ${after.acceptedEpoch}`,
          ),
      ),
    ),
    invariant(
      'leaders have different epochs',
      eachPair(
        'server',
        (one, other) =>
          one.at !== 'leading' || other.at !== 'leading' || one.currentEpoch !== other.currentEpoch,
      ),
    ),

    reachable('every server has the transaction', ({ server }) =>
      server.every(({ log }) => log.includes(COMMITTED)),
    ),
    reachableStep(
      'a follower crashes with the new log and its old epoch',
      eachStep(
        'server',
        (before, after) =>
          after.log.size > before.log.size && after.currentEpoch === before.currentEpoch,
      ),
    ),
  ],
  labels: { 'a committed transaction is never truncated': 'Durability' },
  faults: { crash: 1, restart: 1, tornWrite: 1 },
  writeOrder: { server: ['log', 'currentEpoch'] },
  bounds: {
    maxEpoch: atMost(3, 'server', ({ acceptedEpoch }) => acceptedEpoch),
    inFlight: messagesInFlight(3),
  },
  variants: {
    'epoch-before-the-log': {
      writeOrder: { server: ['currentEpoch', 'log'] },
      violates: 'a committed transaction is never truncated',
    },
  },
});
