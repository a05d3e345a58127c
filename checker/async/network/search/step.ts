/** A step on the network, and the points of an execution at which one is chosen. Both are data: creating them changes nothing. */

import type { SearchLevel } from '../../../search/engine/result.ts';
import type { EnabledStep, TaskActor } from '../../reexecution/enabled-step.ts';
import type { Task } from '../../reexecution/task.ts';
import type { LiveFault } from '../../tasks/settings.ts';
import type { End } from '../sockets/tcp.ts';
import type { Cost } from './ledger.ts';

export interface Step {
  /** The node or request that takes it. */
  readonly actor?: TaskActor | undefined;
  /** Names it in a schedule. It must not depend on any bytes, because ids differ between executions. */
  readonly tag?: string;
  /** See `EnabledStep`. */
  readonly label?: string;
  /** Undefined if it is free in every execution. */
  readonly cost?: Cost;
  readonly budget?: LiveFault;
  /** See `EnabledStep`. */
  readonly isDefault?: boolean;
  readonly site?: EnabledStep['site'];
  readonly variantNamed?: EnabledStep['variantNamed'];
  /** Set if it chooses the length of the waits. */
  readonly waits?: SearchLevel['waits'];
  /** Set if it begins a round of traffic, as a timer does. */
  readonly round?: TimerRound;
  take(): unknown;
}

export interface TimerRound {
  /** Equal for the rounds of one heartbeat. */
  origin(): string;
  /** Whether a request that has not returned may be waiting for its timer. */
  readonly isAwaited?: boolean;
}

/** A step for which time must pass. */
export interface Alarm extends Step {
  /** The id of its timer, if it is one. */
  readonly id?: number;
  readonly due: number;
}

/** Something that is bound to happen without a timer: a segment arrives, a call of a fake proceeds, or a node restarts. */
export interface Arrival {
  /** The receiving end, the call or the crashed task. It identifies the arrival from one point to the next. */
  readonly source: object;
  /** Set for a segment. */
  readonly end?: End;
  /** The node whose other steps it races with; undefined for all. */
  readonly node: string | undefined;
  /** The ways in which it may happen, beginning with the usual one. */
  steps(): readonly Step[];
  /** What a trace says of its node while it is delayed. */
  delayText(): string;
}

/** What happens next in the usual order. */
type Next =
  | { readonly kind: 'start'; readonly task: Task }
  /** Its rivals are the other arrivals of the same node. */
  | { readonly kind: 'arrival'; readonly arrival: Arrival; readonly rivals: readonly Arrival[] }
  /** It has an arrival if one could come first without any time passing. */
  | { readonly kind: 'alarm'; readonly alarm: Alarm; readonly arrival?: Arrival | undefined }
  /** A delay ends, because no more time may pass. */
  | { readonly kind: 'release'; readonly delayed: Arrival }
  /** The nodes are idle, so a request begins, or a stall ends. */
  | { readonly kind: 'idle' }
  | { readonly kind: 'end'; readonly time: number }
  | { readonly kind: 'nothing' };

export type ChoicePoint = Next & {
  /** Whether nothing is in flight, apart from what is delayed. */
  readonly isDrained?: boolean;
};

/** A step that has a cost keeps it. */
export const withCost = (cost: Cost, steps: readonly Step[]): readonly Step[] =>
  steps.map((step) => ({ cost, ...step }));

export const tagOf = (action: string, end: End): string => `${action}:${end.connection}`;
