/** How long the nodes run by themselves, before a request begins, a delay ends or the execution does. All times are virtual. */

import { LIMITS, type NetworkWait } from '../../../language/spec/async-limits.ts';
import type { SearchLevel } from '../../../search/engine/result.ts';
import type { Network } from '../sockets/network.ts';
import type { EventLoop } from './event-loop.ts';
import type { Step } from './step.ts';

/** The time that the nodes usually get after each request, fault or deviation. */
export const QUIET = LIMITS.settle.most;

/** A short wait has at least `steps` steps, and lasts `rounds` times as long as the longest timer. Beyond `most`, it would save little. */
const SHORT = { steps: 60, rounds: 3, most: 2500 };

/** The time and the steps since the last request, fault or deviation. */
export class QuietPeriod {
  since: number;
  steps = 0;
  /** Undefined until it first makes a difference. It then applies to the rest of the execution. */
  waits: SearchLevel['waits'] | undefined;
  readonly #network: Network;
  readonly #loop: EventLoop;

  constructor(network: Network, loop: EventLoop) {
    this.#network = network;
    this.#loop = loop;
    this.since = network.time;
  }

  restart(): void {
    this.since = this.#network.time;
    this.steps = 0;
  }

  /** Whether the nodes seem to have nothing left but heartbeats. It is a guess, because a heartbeat may count its rounds or read the clock. */
  get isLongEnough(): boolean {
    const { time, timerTexts } = this.#network;
    const waited = time - this.since;
    if (this.steps < SHORT.steps || waited === 0 || waited > SHORT.most) return false;
    return this.#loop.owners.every(({ host }) =>
      [...host.timers.pending()].every(
        ([id, { wait }]) => SHORT.rounds * wait <= waited || wait > QUIET || timerTexts.has(id),
      ),
    );
  }

  /** The step that chooses the length of the waits. A saved schedule has short ones only if it says so. */
  choose(waits: SearchLevel['waits']): Step {
    const take = () => {
      this.waits = waits;
    };
    return { tag: `wait:${waits}`, waits, isDefault: waits === 'full', take };
  }

  /** The wait for an unfinished request is never short. */
  endOf({ least, most, steps }: NetworkWait): number {
    if (this.waits === 'short' && least <= QUIET && this.isLongEnough) return this.#network.time;
    return this.since + (this.steps < steps ? most : least);
  }
}
