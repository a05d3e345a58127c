/** Derives the message arrows of a sequence diagram from a trace: which step and lane each starts at, and where it ends. */

import type { DisplayStep } from '../../search/trace/display-steps.ts';
import type { MessageLifetime } from '../../search/trace/message-lifetimes.ts';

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
  /** Its receiver's box, the marker of a loss or a duplication, the end of a cycle, or the box of a message that never arrives. */
  readonly endsAt: 'box' | 'loss' | 'duplication' | 'next iteration' | 'missing';
}

/** The side of a lane. */
export type Side = 'left' | 'right';

/**
 * One arrow to each step that consumes a message, and one for each message that leaves a cycle or is `missing`. Each missing message ends
 * in its own row below the last step. Other messages that stay in flight have no arrow.
 */
export const collectArrows = (
  steps: readonly DisplayStep[],
  processes: readonly string[],
  missing: readonly MessageLifetime[],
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
  const whole = missing.map((sent, index) => arrowTo(steps.length + 1 + index, sent, 'missing'));
  const stubs = whole.map((arrow) => ({ ...arrow, fromStep: arrow.toStep }));
  return [...arrows, ...(missing.length > MAX_WHOLE_ARROWS ? stubs : whole)];
};

/** The arrows of more missing messages would cross much of the chart, so they become stubs. */
const MAX_WHOLE_ARROWS = 2;

/** Whether only the tip of an arrow is drawn, in the row in which it ends. */
export const isStub = ({ fromStep, toStep }: Arrow): boolean => fromStep === toStep;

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
