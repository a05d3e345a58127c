/** Derives the message arrows of a sequence diagram from a trace: which step and lane each starts at, and where it ends. */

import type { DisplayStep } from '../display/display-steps.ts';
import { isLost, type MessageLifetime } from '../display/message-lifetimes.ts';

/**
 * A message, from the step that sent it to the step that consumed it. Where the network duplicates it, one arrow ends and another starts.
 */
export interface Arrow {
  readonly lifetime: MessageLifetime;
  readonly fromLane: number;
  readonly toLane: number;
  readonly fromStep: number;
  readonly toStep: number;
  /** Whether it starts at the marker of a duplication, not at the box of its sender. */
  readonly fromMarker: boolean;
  /** Its receiver's box, the marker of a loss or a duplication, the end of a cycle, or a cross beside a step that loses it as a side effect. */
  readonly endsAt: 'box' | 'loss' | 'duplication' | 'next iteration' | 'side effect';
}

/** The side of a lane. */
export type Side = 'left' | 'right';

/** One arrow for each message that a step consumes or loses, or that leaves a cycle. A message that stays in flight has only a note. */
export const collectArrows = (
  steps: readonly DisplayStep[],
  processes: readonly string[],
  lifetimes: readonly MessageLifetime[],
): readonly Arrow[] => {
  const arrowTo = (toStep: number, lifetime: MessageLifetime, endsAt: Arrow['endsAt']): Arrow => {
    const { from, to, start, duplicatedAt, isCopy } = lifetime;
    const lastDuplication = duplicatedAt.findLast((step) => step < toStep);
    return {
      lifetime,
      toStep,
      endsAt,
      fromStep: lastDuplication ?? start,
      fromLane: processes.indexOf(from),
      toLane: processes.indexOf(to),
      fromMarker: isCopy || lastDuplication !== undefined,
    };
  };
  const arrows = steps.flatMap(({ number, transition: { kind }, received, sends }) => [
    ...(received === undefined
      ? []
      : [arrowTo(number, received, kind === 'loss' || kind === 'duplication' ? kind : 'box')]),
    ...sends
      .filter(({ arrivesNextIteration }) => arrivesNextIteration)
      .map((send) => arrowTo(steps.length + 1, send, 'next iteration')),
  ]);
  const lost = lifetimes.filter(isLost).map((sent) => arrowTo(sent.lostAt!, sent, 'side effect'));
  return [...arrows, ...lost];
};

/** Whether an arrow ends in the gutter before its receiver's lane, without a label. */
export const endsInGutter = ({ endsAt }: Arrow): boolean =>
  endsAt === 'next iteration' || endsAt === 'side effect';

/** The side on which an arrow leaves its sender. A self-addressed message leaves and arrives on the right. */
export const sideOut = ({ fromLane, toLane }: Arrow): Side =>
  toLane < fromLane ? 'left' : 'right';

/** The side on which an arrow reaches its receiver. */
export const sideIn = ({ fromLane, toLane }: Arrow): Side => (fromLane < toLane ? 'left' : 'right');

const distance = ({ fromLane, toLane }: Arrow): number => Math.abs(toLane - fromLane);

/** The order in which arrows can leave a lane, from the top, without crossing each other. */
export const farthestFirst = (a: Arrow, b: Arrow): number =>
  distance(b) - distance(a) || a.toStep - b.toStep;

export const isToSelf = ({ fromLane, toLane }: Arrow): boolean => fromLane === toLane;
