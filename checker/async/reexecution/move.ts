/**
 * A move is one scheduling decision in re-executed code, such as letting a request proceed or injecting a fault. A schedule is a list of
 * the names of moves.
 */

import { addCount } from '../../language/collections.ts';
import type { LiveFault } from '../tasks/settings.ts';
import { callName } from '../tasks/status.ts';
import type { Task } from './task.ts';

/** A request to a server, or the task itself if `call` is empty. Preemptions are switches between actors. */
export interface TaskActor {
  readonly task: Task;
  readonly call: string;
}

export const nameOf = ({ task, call }: TaskActor): string => callName(task.name, call);

/** Something that can happen next in an execution. */
export interface Move {
  /** Undefined for the clock, the timers of fakes and the end of the execution. */
  readonly actor: TaskActor | undefined;
  /**
   * - `progress` lets the code continue. It is a preemption unless it is the oldest one of the actor that is running, or of any actor if
   *   that one cannot continue.
   * - `deferral` leaves a request half done, and always counts as a preemption.
   * - `choice` is up to the server, and is free.
   * - `fault` need never happen.
   */
  readonly kind: 'progress' | 'deferral' | 'choice' | 'fault';
  /** Distinguishes it from the actor's ordinary progress in a saved schedule. */
  readonly variant?: string;
  /** Describes it without values, so it is the same whenever a schedule is repeated. */
  readonly shape: string;
  /** The budget that it spends. */
  readonly budget?: LiveFault;
  /** Whether it only completes the deferral of the previous step, which equals the move without the deferral. */
  readonly endsDeferral?: boolean;
  /** Whether a saved schedule takes it unless it names one of the alternatives. */
  readonly isImplied?: boolean;
  /** Makes a deferral conditional: it delays the response of this other move, and is tried only if a message turns out to follow that. */
  readonly delays?: Move | undefined;
  take(): unknown;
}

/** A move with its name in saved schedules: `ann`, `ann:crash`, `ann#2`. */
export interface NamedMove extends Move {
  readonly key: string;
}

export const isNonFault = ({ kind }: Move): boolean => kind !== 'fault';

/** Whether a task or a request to a server begins with this move. */
export const isBeginning = ({ shape }: Move): boolean => shape === 'begins';

export const ownerOf = ({ actor }: Move): string => (actor === undefined ? '' : nameOf(actor));

/** Names the moves, and puts faults last. The moves of one actor keep their order. */
export function nameMoves(moves: readonly Move[], tasks: readonly string[]): readonly NamedMove[] {
  const counts = new Map<string, number>();
  const rank = (move: Move) =>
    (move.actor === undefined ? -1 : tasks.indexOf(move.actor.task.name)) +
    (isNonFault(move) ? 0 : tasks.length + 1);
  return moves
    .toSorted((a, b) => rank(a) - rank(b))
    .map((move) => {
      const name = [ownerOf(move), move.variant].filter(Boolean).join(':');
      const count = addCount(counts, name);
      return Object.assign(move, { key: count === 1 ? name : `${name}#${count}` });
    });
}

/** A fault that keeps a response from arriving at once. */
export type ResponseFault = (typeof RESPONSE_FAULTS)[number];

export const RESPONSE_FAULTS = ['crash', 'loss', 'delay'] as const;

export const RESPONSE_FAULT_TEXTS: Readonly<Record<ResponseFault, string>> = {
  crash: ', then crashes',
  loss: ', but the response is lost',
  delay: ', response delayed',
};

const RESPONSE_FAULT_VARIANTS: Readonly<Record<ResponseFault, string>> = {
  crash: 'then-crash',
  loss: 'response-lost',
  delay: 'late',
};

/** The moves in which a fault strikes between the effect of a request and its response. */
export const responseFaultMoves = (
  actor: TaskActor,
  shape: string,
  faults: readonly ResponseFault[],
  take: (fault: ResponseFault) => unknown,
): readonly Move[] =>
  faults.map((fault) => {
    const variant = RESPONSE_FAULT_VARIANTS[fault];
    return { actor, shape, kind: 'fault', budget: fault, variant, take: () => take(fault) };
  });
