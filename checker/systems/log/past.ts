import type { Envelope } from '../../language/model/subject.ts';
import { canonicalForm } from '../../language/values/canonical.ts';
import { messageTransition } from '../../search/semantics/process-transitions.ts';
import { formOfMessage } from '../../search/semantics/protocol-state.ts';
import type { Transition } from '../../search/semantics/transition.ts';
import type { Trace } from '../../search/trace/trace.ts';
import type { Compared } from './compare.ts';
import type { Difference } from './explain.ts';
import type { LogStep } from './process-steps.ts';

/**
 * Builds the trace that a report shows for a mismatching log line: the last steps of its process, and the steps that sent the messages
 * which these received. Other steps are omitted, and so are messages that no included step receives, except those of the last step.
 * @param reason a description of the difference
 */
export function pastOf(
  { configuration, protocol }: Compared,
  { at, past }: Difference,
  reason: string,
): Trace {
  const { spec, parameters } = configuration;
  const name = (process: number) => String(protocol.processes[process]!.id);
  const involved = [...new Set([at, ...past.map((one) => one.at)])].sort(
    (one, other) => one - other,
  );
  const firsts = involved.flatMap((process) => past.find((one) => one.at === process) ?? []);
  const states = new Map(firsts.map((first) => [first.at, first.before]));
  const changesOf = ({ at, before, after }: LogStep) => {
    const known = states.get(at);
    states.set(at, after);
    return {
      changed: before === after ? {} : { [name(at)]: canonicalForm(after) },
      ...(known !== before && { meanwhile: { [name(at)]: canonicalForm(before) } }),
    };
  };
  const isReceived = (sent: Envelope) => past.some(({ received }) => received === sent);
  return {
    format: 'holds-trace/1',
    spec,
    variant: null,
    parameters,
    property: {
      name: 'the log is a run of the model',
      kind: 'invariant',
      shows: 'violation',
      reason,
    },
    processes: involved.map(name),
    initial: Object.fromEntries(
      firsts.map((first) => [name(first.at), canonicalForm(first.before)]),
    ),
    // Only a process that has not taken a step yet is in its initial state.
    starts: firsts.filter(({ number }) => number > 1).map(({ at }) => name(at)),
    steps: past.map((step) => {
      const { received } = step;
      const sentAt = 1 + past.findIndex(({ sent }) => received && sent.includes(received));
      return {
        transition: transitionOf(step, name(step.at)),
        ...changesOf(step),
        sent: step.sent
          .filter((one) => step === past.at(-1) || isReceived(one))
          .map(({ to, message }) => ({ to: String(to), message: formOfMessage(message) })),
        ...(sentAt > 0 && { sentAt }),
      };
    }),
  };
}

/** How many steps the processes took between those in the trace, which omits them. */
export function leftOutOf({ past }: Difference): number {
  const last = new Map<number, number>();
  let leftOut = 0;
  for (const { at, number } of past) {
    // If several states match, the steps to two of them may have the same number.
    leftOut += Math.max(0, number - 1 - (last.get(at) ?? number - 1));
    last.set(at, number);
  }
  return leftOut;
}

function transitionOf({ kind, action = '', received }: LogStep, process: string): Transition {
  if (received !== undefined) return messageTransition('deliver', received);
  if (kind === 'timer') return { kind, process, timer: action };
  return kind === 'crash' || kind === 'restart'
    ? { kind, process }
    : { kind: 'act', process, action };
}
