/**
 * A stall is a fault that lasts: a partition, a pause, or a dead machine that will restart. Like a request, its end comes when the nodes
 * are idle, or earlier as a deviation.
 */

import { LIMITS, type NetworkWait } from '../../../language/spec/async-limits.ts';
import { canRestart, restartStep } from './arrivals.ts';
import type { Context } from './context.ts';
import { healStep } from './partitions.ts';
import { resumeStep } from './pauses.ts';
import { type ChoicePoint, type Step, withCost } from './step.ts';
import { LONG_WAIT, QUIET } from './waits.ts';

export class Stalls {
  readonly #context: Context;
  /** The time until which the execution has chosen to wait, so that its writes time out. */
  #prolongedTo: number | undefined;
  /** When the one wait began that has been chosen to outlast many heartbeats. */
  #longSince: number | undefined;
  #beginsWhenIdle = false;

  constructor(context: Context) {
    this.#context = context;
  }

  get isActive(): boolean {
    return this.#context.ledger.has('fault') && this.ends().length > 0;
  }

  /** Call it at each point. */
  notePoint({ kind }: ChoicePoint): void {
    if (!this.isActive) this.#beginsWhenIdle = kind === 'idle';
  }

  /** The steps that heal the partition, resume a node, or restart a dead machine. */
  ends(): readonly Step[] {
    const context = this.#context;
    const { execution, network } = context;
    const { reachability } = network;
    const dead = execution.tasks.filter(({ name }) => reachability.isDead(name));
    return [
      ...(reachability.isPartitioned ? [healStep(context)] : []),
      ...execution.tasks.filter((task) => task.isPaused).map((task) => resumeStep(context, task)),
      ...dead.filter((task) => canRestart(context, task)).map((task) => restartStep(context, task)),
    ].map((step) => ({
      ...step,
      take: () => {
        this.#prolongedTo &&= network.time;
        context.disturb();
        return step.take();
      },
    }));
  }

  get wait(): NetworkWait {
    return this.#longSince === this.#context.lull.since ? LIMITS.longStall : LIMITS.stall;
  }

  /** When the nodes count as idle. A waiting write keeps half of its time, so that it can still arrive after the next request. */
  get idleAt(): number {
    const { lull } = this.#context;
    const half = (Math.min(...this.#writeTimeouts) - lull.since) / 2;
    const usual = Math.min(lull.endOf(this.wait), lull.since + Math.max(QUIET, Math.floor(half)));
    return Math.max(usual, this.#prolongedTo ?? 0);
  }

  /**
   * The step after which a stall lasts until its writes have timed out. Beside busy heartbeats, that would take too many steps. Before a
   * request, it would double the executions, so it is a deviation there.
   */
  prolongations(hasRequests: boolean): readonly Step[] {
    const { lull } = this.#context;
    const isCutShort = lull.waits === 'short' ? lull.isBusy : lull.steps >= LIMITS.stall.steps;
    const timeouts = this.#writeTimeouts;
    if (isCutShort || lull.waited < QUIET) return [];
    if (timeouts.length === 0 || this.#prolongedTo !== undefined) return [];
    const take = () => {
      this.#prolongedTo = Math.max(...timeouts) + QUIET;
    };
    const steps = [{ tag: 'wait:timeouts', take }];
    return hasRequests ? withCost('deviation', steps) : steps;
  }

  /**
   * The step after which a wait goes on although heartbeats have used up its steps, so that a long lease can expire. That is expensive, so
   * an execution does it once, with full waits, and only in a stall that began when the nodes were idle, and has had no request
   * in its middle.
   */
  longWaits(): readonly Step[] {
    const { lull, ledger } = this.#context;
    const isCutShort = lull.steps >= LIMITS.stall.steps && lull.waits !== 'short';
    const isAffordable = this.#beginsWhenIdle && !ledger.has('moment');
    if (!isCutShort || !isAffordable || this.#longSince !== undefined) return [];
    const take = () => {
      lull.waits = 'full';
      this.#longSince = lull.since;
    };
    return [{ tag: LONG_WAIT, waits: 'full', take }];
  }

  get #writeTimeouts(): readonly number[] {
    return this.#context.clock.timeouts.waiting.flatMap((end) =>
      end.isEstablished ? end.timesOutAt : [],
    );
  }
}
