/** How long the nodes run by themselves, before a request begins, a delay ends or the execution does. All times are virtual. */

import type { Network } from '../sockets/network.ts';

/** The time that the nodes usually get after each request, fault or deviation. */
export const QUIET = 30_000;

export const TEN_MINUTES = 600_000;
const HOUR = 3_600_000;

/** Heartbeats would make a long wait expensive, so each lasts at least `least`, and beyond that up to `most` or a number of steps. */
interface Wait {
  readonly least: number;
  readonly most: number;
  readonly steps: number;
}

export const WAITS = {
  idle: { least: 10_000, most: QUIET, steps: 200 },
  delay: { least: QUIET, most: TEN_MINUTES, steps: 200 },
  stall: { least: 10_000, most: TEN_MINUTES, steps: 200 },
  lateRequest: { least: QUIET, most: HOUR, steps: 200 },
  unfinishedRequest: { least: TEN_MINUTES, most: 24 * HOUR, steps: 2000 },
} satisfies Record<string, Wait>;

/** The time and the steps since the last request, fault or deviation. */
export class QuietPeriod {
  since: number;
  steps = 0;
  readonly #network: Network;

  constructor(network: Network) {
    this.#network = network;
    this.since = network.time;
  }

  restart(): void {
    this.since = this.#network.time;
    this.steps = 0;
  }

  endOf({ least, most, steps }: Wait): number {
    return this.since + (this.steps < steps ? most : least);
  }
}
