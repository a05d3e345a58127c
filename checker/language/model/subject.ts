/** The types of the arguments that properties and bounds receive, for protocols and for state-machine models. */

import type { List, Map } from 'immutable';
import type { ProcessId } from '../values/process-id.ts';
import type { Rising } from '../values/rising.ts';
import type { Message } from './effects.ts';

/** The types that the properties of a model can read. */
export interface Subject {
  /** The first argument of a predicate over the whole state. */
  readonly view: unknown;
  /** Its second argument. */
  readonly world: unknown;
  /** The types of the local states, by role. */
  readonly locals: unknown;
}

/** A message in the network. */
export interface Envelope<M extends Message = Message> {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly message: M;
}

/** How often each fault has happened so far. */
export interface FaultsSoFar {
  readonly loss: number;
  readonly duplication: number;
  readonly crash: number;
  readonly restart: number;
  readonly partition: number;
  readonly pause: number;
  /** Jumps of a clock. */
  readonly jump: number;
  /** Messages that were late: ticks that passed in a synchronous network while one was in flight. */
  readonly late: number;
  readonly byzantine: number;
  /** Crashes inside a step. Like lost disks, they are counted in `crash` too. */
  readonly tornWrite: number;
  readonly diskLoss: number;
  readonly disconnect: number;
  /** Ended connections that a newer one was allowed to pass. */
  readonly overtake: number;
}

/** The state of a protocol apart from the local states: history variable, network, faults and timers. */
export interface World<History> {
  /** The history variable that `observe` or `calls` added; otherwise undefined. */
  readonly history: History;
  /** The messages sent and not yet received. Their order has no meaning. */
  readonly inFlight: List<Envelope>;
  /** How often each fault has happened so far. */
  readonly faults: FaultsSoFar;
  /** Whether a process has not crashed, or has restarted. */
  isUp(process: ProcessId): boolean;
  /** Whether a process is paused: it is up, but takes no step. */
  isPaused(process: ProcessId): boolean;
  /** Whether a process has become Byzantine. */
  isByzantine(process: ProcessId): boolean;
  /** Whether a partition currently cuts the link from one process to another. */
  isCut(from: ProcessId, to: ProcessId): boolean;
  /** Whether a connection of a process has ended, and its `onDisconnect` has yet to run. */
  awaitsNotice(process: ProcessId): boolean;
  /** The ticks until a process's timer is due: 0 if it is due, undefined if it is not running. */
  remaining(process: ProcessId, timer: string): number | undefined;
  /** The time on the clock of a process; undefined if it has none. */
  now(process: ProcessId): Rising | undefined;
}

/** Properties of a protocol read one map for each role, from process to local state. */
export interface ProtocolSubject<Locals, History> {
  readonly view: { readonly [Name in keyof Locals]: Map<ProcessId, Locals[Name]> };
  readonly world: World<History>;
  readonly locals: Locals;
}

/** Properties of a state-machine model read its state. */
export interface SystemSubject<State> {
  readonly view: State;
  readonly world: undefined;
  readonly locals: Record<never, never>;
}
