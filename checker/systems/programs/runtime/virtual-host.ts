import { type TimerOwner, VirtualTimers } from './virtual-timers.ts';

/** The date at which the virtual clock starts, in milliseconds since 1970. Virtual times count from it. */
export const START = Date.UTC(2030, 0, 1);

/** Code that reads the clock this often in one callback is waiting for it to move. */
const BUSY_READS = 1000;

export interface HostOptions {
  /** Determines the random numbers and the process id. */
  readonly seed: string;
  /** The virtual time of the executor. It is called only when the code depends on the clock. */
  readonly time: () => number;
  /** The date at the virtual time 0. Default: `START`. Code that talks to a real server needs a clock that agrees with the server's. */
  readonly origin?: number | undefined;
  /** Gives the id and the label of each new timer. By default, ids count from 0. */
  readonly identify?: TimerOwner['identify'];
  /** Is told when the code draws a number that it may branch on, with the name of the function. */
  readonly onChoice?: (source: string) => void;
}

/** The timers, the clock and the random numbers of one virtual process. It knows nothing of the executor that drives it. */
export class VirtualHost {
  readonly timers: VirtualTimers;
  readonly pid: number;
  /** Whether the code has depended on the clock. The executor may reset it. */
  hasReadClock = false;
  /** Whether it has done so other than by starting a timer. */
  hasReadDate = false;
  /** Whether the code has drawn a random value of any kind. */
  hasDrawn = false;
  readonly #time: () => number;
  readonly #origin: HostOptions['origin'];
  readonly #onChoice: HostOptions['onChoice'];
  readonly #cleanups: (() => void)[] = [];
  #reached = 0;
  #reads = 0;
  #random: number;

  constructor({ seed, time, origin, identify, onChoice }: HostOptions) {
    this.#origin = origin;
    this.#onChoice = onChoice;
    this.#time = time;
    this.#random = 17;
    for (let at = 0; at < seed.length; at++)
      this.#random = (Math.imul(this.#random, 31) + seed.charCodeAt(at)) | 0;
    this.pid = 2 + ((this.#random >>> 0) % 4_194_301);
    let count = 0;
    this.timers = new VirtualTimers({
      elapsed: () => this.#elapsed(),
      advanceTo: (due) => {
        this.#reads = 0;
        this.#reached = Math.max(this.#reached, due);
      },
      identify: identify ?? (() => [count++, '']),
    });
  }

  /** The time to which timers and busy waiting have moved this clock. If the executor's time is earlier, it should catch up. */
  get reached(): number {
    return this.#reached;
  }

  /** Announces a callback that no timer caused: see `VirtualTimers.beginCallback`. */
  beginCallback(isIo: boolean): void {
    this.#reads = 0;
    this.timers.beginCallback(isIo);
  }

  /** The milliseconds since `START`, as the code reads them. The clock moves ever faster while the code spins on it. */
  elapsed(): number {
    this.hasReadDate = true;
    if (++this.#reads % BUSY_READS === 0)
      this.#reached = this.#elapsed() + this.#reads / BUSY_READS;
    return this.#elapsed();
  }

  /** The result of `Date.now()`. */
  now(): number {
    return (this.#origin ?? START) + this.elapsed();
  }

  /** The next number of a fixed sequence, at least 0 and less than 1. Saved traces depend on the sequence. */
  random(): number {
    this.hasDrawn = true;
    this.#random = (Math.imul(this.#random, 1_103_515_245) + 12_345) | 0;
    return ((this.#random >>> 8) & 0xffff) / 0x10000;
  }

  /** Draws a number that the code may branch on, unlike the bytes of an id. */
  choose(source: string): number {
    this.#onChoice?.(source);
    return this.random();
  }

  onDiscard(cleanup: () => void): void {
    this.#cleanups.push(cleanup);
  }

  /** Releases what the process holds in the real one. */
  discard(): void {
    for (const cleanup of this.#cleanups.splice(0)) cleanup();
  }

  #elapsed(): number {
    this.hasReadClock = true;
    return Math.max(this.#time(), this.#reached);
  }
}
