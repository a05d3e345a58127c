/** How long the nodes run by themselves, before a request begins, a delay or a stall ends, or the execution does. All times are virtual. */

import { LIMITS, type NetworkWait } from '../../../language/spec/async-limits.ts';
import type { SearchLevel } from '../../../search/engine/result.ts';
import { FULL_WAITS, STORED_SHORT_WAITS } from '../../reexecution/network-hooks.ts';
import type { Network } from '../sockets/network.ts';
import type { EventLoop } from './event-loop.ts';
import type { Step } from './step.ts';

/** The time that the nodes usually get after each request, fault or deviation. */
export const QUIET = LIMITS.settle.most;

/** The name of the step after which a stall outlasts many heartbeats. */
export const LONG_WAIT = 'wait:long';

/**
 * A short wait has between `least` and `most` steps, and lasts `rounds` times as long as the longest timer. A failure detector may count
 * heartbeats or read the clock, so after a fault or a deviation it also lasts for `detection`. Full waits follow, so these figures leave
 * nothing out.
 */
const SHORT = { least: 60, most: 1000, rounds: 2, detection: 10_000 };

/** The time and the steps since the last request, fault or deviation. */
export class QuietPeriod {
  since: number;
  steps = 0;
  /** Whether it began with a fault or a deviation, or with the end of one. */
  followsTrouble = false;
  /** Undefined until heartbeats first keep the nodes busy. It then applies to the rest of the execution. */
  waits: SearchLevel['waits'] | undefined;
  /** The steps since time first passed in it. */
  #laterSteps = 0;
  /** The longest timer of the code that has been pending in it. */
  #longest = 0;
  protected readonly network: Network;
  protected readonly loop: EventLoop;

  constructor(network: Network, loop: EventLoop) {
    this.network = network;
    this.loop = loop;
    this.since = network.time;
  }

  restart(): void {
    this.since = this.network.time;
    this.steps = this.#laterSteps = this.#longest = 0;
    this.followsTrouble = false;
  }

  get waited(): number {
    return this.network.time - this.since;
  }

  /** Whether heartbeats, or the attempts of a loop, make it expensive. */
  get isBusy(): boolean {
    return this.#laterSteps >= SHORT.least;
  }

  /** Whether a short wait would be over. */
  get isPastShort(): boolean {
    const least = Math.max(SHORT.rounds * this.#longest, this.followsTrouble ? SHORT.detection : 0);
    return this.isBusy && (this.waited >= least || this.#laterSteps >= SHORT.most);
  }

  /** Call it at each point. */
  noteStep(): void {
    this.steps++;
    if (this.waited > 0) this.#laterSteps++;
  }

  /** Call it whenever nothing is in flight. */
  noteTimers(): void {
    for (const { host } of this.loop.owners)
      for (const [id, wait] of host.timers.waits())
        if (wait <= LIMITS.stall.most && !this.network.timerTexts.has(id))
          this.#longest = Math.max(this.#longest, wait);
  }

  /** The steps that choose the length of the waits, if this is the moment for that. A saved schedule has short ones only if it says so. */
  choices(isSetUp: boolean): readonly Step[] {
    return this.isBusy && !isSetUp ? this.choose('wait:quick') : [];
  }

  protected choose(tagOfShort: string): readonly Step[] {
    return (['short', 'full'] as const).map((waits) => ({
      tag: waits === 'short' ? tagOfShort : FULL_WAITS,
      waits,
      isDefault: waits === 'full',
      take: () => {
        this.waits = waits;
      },
    }));
  }

  /** When the wait for the next request ends. After a short one the request is early, which is a deviation that the bound may forbid. */
  endBeforeRequest(mayBeEarly: boolean): number {
    return mayBeEarly ? this.endOf(LIMITS.idle) : this.fullEndOf(LIMITS.idle);
  }

  /** When a wait ends if it is full. */
  fullEndOf({ least, most, steps }: NetworkWait): number {
    return this.since + (this.steps < steps ? most : least);
  }

  /** When a wait ends that may be short. A short stall may outlast a full one, so that the timer of a lease fires in it. */
  endOf(wait: NetworkWait): number {
    if (this.waits !== 'short') return this.fullEndOf(wait);
    if (this.isPastShort) return this.network.time;
    return wait === LIMITS.stall ? this.since + wait.most : this.fullEndOf(wait);
  }
}

/** The short waits of a schedule that names `STORED_SHORT_WAITS`. They apply in the set-up too. */
export class StoredQuietPeriod extends QuietPeriod {
  override choices(): readonly Step[] {
    return this.#isOver ? this.choose(STORED_SHORT_WAITS) : [];
  }

  override endBeforeRequest(): number {
    return this.endOf(LIMITS.idle);
  }

  override endOf(wait: NetworkWait): number {
    return this.waits === 'short' && this.#isOver ? this.network.time : this.fullEndOf(wait);
  }

  get #isOver(): boolean {
    const { waited, network } = this;
    if (this.steps < 60 || waited === 0 || waited > 2500) return false;
    return this.loop.owners.every(({ host }) =>
      [...host.timers.waits()].every(
        ([id, wait]) => 3 * wait <= waited || wait > QUIET || network.timerTexts.has(id),
      ),
    );
  }
}
