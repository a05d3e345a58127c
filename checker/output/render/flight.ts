import type { DisplayStep } from '../../search/trace/display-steps.ts';
import type { MessageLifetime } from '../../search/trace/message-lifetimes.ts';

/**
 * One arrow of a chart: a message from the step that sent it to the step that took it. Where the network duplicates the
 * message, one arrow ends and another starts.
 */
export interface Flight {
  readonly journey: MessageLifetime;
  readonly fromLane: number;
  readonly toLane: number;
  readonly fromStep: number;
  readonly toStep: number;
  /** Whether it starts at the mark of a duplication, not at the box of its sender. */
  readonly fromMark: boolean;
  /** Its end: the box of its receiver, the mark of a loss or a duplication, or the end of a cycle, after which it arrives. */
  readonly into: 'box' | 'loss' | 'duplication' | 'next round';
}

/** The side of a lane. */
export type Side = 'left' | 'right';

/** The arrows of a chart: one to each step that takes a message, and those that leave a cycle. Others that are still in flight have none. */
export const flightsOf = (
  story: readonly DisplayStep[],
  processes: readonly string[],
): readonly Flight[] => {
  const flightTo = (toStep: number, journey: MessageLifetime, into: Flight['into']): Flight => {
    const { from, to, start, duplicatedAt: doubledAt, isCopy } = journey;
    const doubled = doubledAt.findLast((step) => step < toStep);
    return {
      journey,
      toStep,
      into,
      fromStep: doubled ?? start,
      fromLane: processes.indexOf(from),
      toLane: processes.indexOf(to),
      fromMark: isCopy || doubled !== undefined,
    };
  };
  return story.flatMap(({ number, transition: { kind }, received, sends }) => [
    ...(received === undefined
      ? []
      : [flightTo(number, received, kind === 'loss' || kind === 'duplication' ? kind : 'box')]),
    ...sends
      .filter(({ arrivesNextIteration: isForNextRound }) => isForNextRound)
      .map((one) => flightTo(story.length + 1, one, 'next round')),
  ]);
};

/** The side on which an arrow leaves its sender. A message to oneself leaves and arrives on the right. */
export const sideOut = ({ fromLane, toLane }: Flight): Side =>
  toLane < fromLane ? 'left' : 'right';

/** The side on which an arrow reaches its receiver. */
export const sideIn = ({ fromLane, toLane }: Flight): Side =>
  fromLane < toLane ? 'left' : 'right';

export const isToSelf = ({ fromLane, toLane }: Flight): boolean => fromLane === toLane;
