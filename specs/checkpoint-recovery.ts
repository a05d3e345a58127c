import {
  atMostOverall,
  because,
  invariant,
  reachable,
  reachableStep,
  type Spec,
  spec,
  stepInvariant,
} from '../checker/index.ts';
import { checkpointRecovery } from '../models/checkpoint-recovery.ts';

export const checkpointRecoverySpec: Spec = spec(checkpointRecovery, {
  about: 'checkpoints and a log restore the last durable state after a crash',
  section: '10. Recovery and resilience',
  labels: { 'an operation that is on disk stays done': 'Durability' },
  normalRun: 'the server starts from its checkpoint, and replays the log since then',
  properties: [
    invariant('each operation is done once, in order', ({ done }) =>
      done.every((operation, at) => operation === at + 1),
    ),
    stepInvariant('an operation that is on disk stays done', (before, after) => {
      const onDisk = before.done.skipLast(before.buffer.size);
      const lost = onDisk.find((operation) => !after.done.includes(operation));
      return lost === undefined || because(`operation ${lost} was on disk, and is lost`);
    }),
    stepInvariant(
      'a checkpoint has the state of the moment when it was begun',
      (before, { checkpoint }) =>
        checkpoint.size <= before.checkpoint.size || checkpoint.equals(before.snapshot),
    ),

    reachableStep(
      'the server starts from its checkpoint, and replays the log since then',
      (before, { done, checkpoint, log }) =>
        done.size < before.done.size && checkpoint.size === 1 && log.size === 1 && done.size === 2,
    ),
    reachable(
      'operations go on while a checkpoint is written',
      ({ done, snapshot }) => snapshot !== null && done.size > snapshot.size,
    ),
  ],
  bounds: { operations: atMostOverall(4, ({ done }) => done.size) },
  variants: {
    'checkpoint-written-in-place': {
      set: { isWrittenAside: false },
      violates: 'an operation that is on disk stays done',
    },
    'log-cut-before-the-checkpoint-is-durable': {
      set: { dispensable: ({ snapshot, checkpoint }) => snapshot ?? checkpoint },
      violates: 'an operation that is on disk stays done',
    },
    'replays-what-the-checkpoint-has': {
      set: { mustReplay: true },
      violates: 'each operation is done once, in order',
    },
  },
});
