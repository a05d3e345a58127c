/** The steps that leave the usual order. Each is a deviation, except for a request at certain points. */

import type { Context } from './context.ts';
import { type ChoicePoint, type Step, withCost } from './step.ts';
import type { UsualOrder } from './usual-order.ts';

/** @param followsDisturbance whether the last step was a fault or a deviation */
export function deviationsAt(
  point: ChoicePoint,
  context: Context,
  order: UsualOrder,
  followsDisturbance: boolean,
): readonly Step[] {
  const { requests, deliveries } = order;
  const remark = remarkIfFree(point, context, requests.late.isWaiting);
  const free = remark ? requests.inTurn(remark) : [];
  // No deviation is cheaper.
  if (!context.ledger.affords('early')) return free;
  const early = point.kind === 'idle' ? requests.outOfTurn() : requests.inTurn('early');
  const deviations = [
    ...withCost('early', remark ? [] : early),
    ...(point.kind === 'idle' ? requests.postponements() : []),
    ...(point.kind === 'idle' || followsDisturbance ? [] : order.stalls.ends()),
    ...(followsDisturbance && deliveries.framing !== 'split' ? [deliveries.frame('split')] : []),
    ...overtakings(point, context, order),
  ];
  return [...free, ...withCost('deviation', deviations)];
}

/** A request is free if it overtakes the longest delay, or is late anyway. So is one during an outage, whenever the nodes wait or one dials. */
function remarkIfFree(
  point: ChoicePoint,
  { outages }: Context,
  isLate: boolean,
): string | undefined {
  if (point.kind === 'idle') return undefined;
  if (point.kind === 'release') return 'during the delay';
  const isDialling = 'arrival' in point && point.arrival?.end?.inbox[0]?.kind === 'connect';
  const isFree = point.isDrained ? isLate || outages.size > 0 : isDialling && outages.size > 0;
  return isFree ? 'during the outage' : undefined;
}

/** The other side of a tie comes first, an arrival is delayed, or a reset overtakes the writes before it. */
function overtakings(point: ChoicePoint, { clock }: Context, order: UsualOrder): readonly Step[] {
  if (point.kind === 'alarm')
    return [...clock.tiesOf(point.alarm), ...(point.arrival?.steps() ?? [])];
  if (point.kind !== 'arrival') return [];
  const { end } = point.arrival;
  // To delay that equals delaying the attempt to connect, the server's handler or the first write.
  if (end?.inbox[0]?.kind === 'accepted') return [];
  return [
    ...order.delays.beginnings(point.arrival),
    ...order.delays.lateAccepts(point.arrival),
    ...(end ? order.deliveries.earlyResets(end) : []),
  ];
}
