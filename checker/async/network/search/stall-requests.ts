/**
 * Lets a request begin while a stall lasts and the nodes are not idle yet, as in the middle of a failover. A moment for that is the end of
 * any round that repeats no heartbeat.
 */

import { LIMITS } from '../../../language/spec/async-limits.ts';
import type { Context } from './context.ts';
import { type ChoicePoint, type Step, withCost } from './step.ts';
import type { UsualOrder } from './usual-order.ts';

const NONE = { usual: [], others: [] };

export class StallRequests {
  readonly #context: Context;
  readonly #order: UsualOrder;
  /** The moments that the wait which began at `since` has offered, and how long it had lasted at the last one. */
  #offered = { since: -1, count: 0, waited: 0 };

  constructor(context: Context, order: UsualOrder) {
    this.#context = context;
    this.#order = order;
  }

  /** A bug in a failover usually needs two requests in one window, so the next one begins as soon as the last has returned. */
  stepsAt(point: ChoicePoint | undefined): Record<'usual' | 'others', readonly Step[]> {
    if (point === undefined || !this.#isMoment(point)) return NONE;
    if (this.#isCrowded) {
      this.#context.execution.onLimit(LIMITS.stallMoments);
      return NONE;
    }
    const isRow = this.#isRow;
    const requests = this.#order.requests.inTurn('during the outage');
    const steps = withCost(
      isRow ? 'row' : 'moment',
      requests.map((step) => ({ ...step, tag: 'in-stall' })),
    );
    const count = Number(isRow && !this.#order.hasUnfinished);
    return { usual: steps.slice(0, count), others: steps.slice(count) };
  }

  /** Call it when the execution leaves a point at which a request could begin. */
  noteOffered(point: ChoicePoint): void {
    const { since, waited } = this.#context.lull;
    if (!this.#isMoment(point) || this.#isCrowded) return;
    const count = since === this.#offered.since ? this.#offered.count : 0;
    this.#offered = { since, count: count + 1, waited };
  }

  /** During the outage after a break or a crash, `deviations.ts` lists these requests. */
  #isMoment({ kind, isDrained }: ChoicePoint): boolean {
    const { stalls, requests } = this.#order;
    if (this.#isCoveredByShortWait) return false;
    const isWaiting = kind === 'alarm' && isDrained === true && !requests.late.isWaiting;
    return isWaiting && this.#context.outages.size === 0 && requests.hasMore && stalls.isActive;
  }

  /** Trying the early moments again with full waits would almost double the time of a pass. */
  get #isCoveredByShortWait(): boolean {
    const { lull } = this.#context;
    return lull.waits === 'full' && !lull.isPastShort && !this.#isRow;
  }

  get #isRow(): boolean {
    const { ledger, lull } = this.#context;
    return ledger.has('moment') && lull.waited === 0;
  }

  /** A field that counts heartbeats makes each of them a moment. */
  get #isCrowded(): boolean {
    const [{ lull }, { since, count, waited }] = [this.#context, this.#offered];
    const { max, percent } = LIMITS.stallMoments;
    return since === lull.since && count >= max && lull.waited < waited * (1 + percent / 100);
  }
}
