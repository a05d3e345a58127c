import type { Envelope } from '../../language/model/subject.ts';
import type { ProcessId } from '../../language/values/process-id.ts';

/** A state as predicates and bounds see it. It lets one evaluator serve both protocols and state-machine models. */
export interface StateView {
  readonly view: unknown;
  readonly world: unknown;
  /** The messages sent and not yet received. Each is a distinct object, even if it equals another. */
  readonly inFlight: readonly Envelope[];
  /** Whether a message in flight belongs to a connection that has ended. */
  hasEnded?(envelope: Envelope): boolean;
  /** The processes of a role and their local states, in order; none in a state-machine model. */
  locals(role: string): readonly (readonly [ProcessId, unknown])[];
  /** The status of each process and the messages that it handles, to explain deadlocks; empty for a state-machine model. */
  processSummaries(): readonly ProcessSummary[];
}

const DOWN = ' (down)';

/** The name of a process in a reason. One that is down is marked, because its volatile fields have only their initial values. */
export const nameInReason = (state: StateView, name: string | ProcessId): string =>
  state
    .processSummaries()
    .some(({ process, status }) => status === 'down' && `${process}` === `${name}`)
    ? `${name}${DOWN}`
    : `${name}`;

/** Whether two reasons differ at most in the processes that are down. */
export const isSameReason = (a: string, b: string): boolean =>
  a.replaceAll(DOWN, '') === b.replaceAll(DOWN, '');

/** The status of a process, and the kinds of messages that it handles. */
export interface ProcessSummary {
  readonly process: ProcessId;
  readonly status: 'up' | 'paused' | 'down' | 'byzantine';
  readonly messageKinds: readonly string[];
}
