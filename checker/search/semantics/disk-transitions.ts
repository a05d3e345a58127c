/** The disk faults of the reference semantics. Each is a crash that leaves something else on disk than an ordinary one. */

import { afterWrites, hasDisk, partialWrites } from '../../language/model/disk.ts';
import { isAmong } from '../../language/spec/faults.ts';
import { crash } from './fault-transitions.ts';
import { envelopeOf } from './inbox.ts';
import type { Successors, TransitionContext } from './process-step.ts';
import { actions, deliveries, dueTimers, notices } from './process-transitions.ts';
import type { ProtocolState } from './protocol-state.ts';
import { tornWriteIn } from './transition.ts';
import type { Successor } from './transition-system.ts';

/** A crash that no durable field or timer survives. */
export function diskLoss(context: TransitionContext): Successors {
  const { process, processState } = context;
  const transition = { kind: 'crash', process: String(process.id), fault: 'diskLoss' } as const;
  return hasDisk(process.role) ? crash(context, transition, { ...processState, timers: {} }) : [];
}

/** A crash inside a step, which has consumed its message and written some durable fields, but has sent nothing. */
export function tornWrites(
  context: TransitionContext,
  isUnpruned: (step: Successor<ProtocolState>) => boolean,
): Successors {
  const { processState: before, process, environment, index } = context;
  if (!isAmong(process.roleName, environment.crashing)) return [];
  const steps = [actions, dueTimers, deliveries, notices].flatMap((generate) => generate(context));
  return steps.flatMap((interrupted) => {
    const { transition, target, envelope, choice, sent = [] } = interrupted;
    const after = target.processes[index]!;
    const change = { before: before.local, after: after.local, sends: sent.length > 0 };
    const parts = partialWrites(process.role, change, environment.writeOrder[process.roleName]);
    if (parts.length === 0 || !isUnpruned(interrupted)) return [];
    return parts
      .flatMap((writes) =>
        crash(context, tornWriteIn(transition, writes), {
          ...before,
          local: afterWrites(before.local, after.local, writes),
          timers: writes.unwritten.length === 0 ? after.timers : before.timers,
          inbox: before.inbox.filter((other) => envelopeOf(other) !== envelope),
        }).map((torn) => ({
          ...torn,
          step: torn.step && { ...torn.step, written: writes.written },
        })),
      )
      .map((successor) => ({ ...successor, interrupted, choice, ...(envelope && { envelope }) }));
  });
}
