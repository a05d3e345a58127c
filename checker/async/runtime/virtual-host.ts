import { type SourceOptions, VirtualSources } from '../../language/sources/sources.ts';
import { type TimerOwner, VirtualTimers } from './virtual-timers.ts';

export { START } from '../../language/sources/sources.ts';

export interface HostOptions extends SourceOptions, Pick<TimerOwner, 'onStart'> {
  /** Gives the id and the label of each new timer. By default, ids count from 0. */
  readonly identify?: TimerOwner['identify'];
}

/**
 * The timers, clock and random numbers of one simulated process, which make async code deterministic. It is independent of the scheduler
 * that drives it.
 */
export class VirtualHost extends VirtualSources {
  readonly timers: VirtualTimers;
  readonly #cleanups: (() => void)[] = [];

  constructor(options: HostOptions) {
    super(options);
    let count = 0;
    this.timers = new VirtualTimers({
      elapsed: () => this.time(),
      peek: () => {
        const { hasReadClock } = this;
        const time = this.time();
        this.hasReadClock = hasReadClock;
        return time;
      },
      advanceTo: (due) => this.advanceTo(due),
      identify: options.identify ?? (() => [count++, '']),
      onStart: options.onStart,
    });
  }

  /** Records the start of a callback that no timer caused: see `VirtualTimers.beginCallback`. */
  beginCallback(isIo: boolean): void {
    this.advanceTo(0);
    this.timers.beginCallback(isIo);
  }

  onDiscard(cleanup: () => void): void {
    this.#cleanups.push(cleanup);
  }

  /** Releases the resources that the simulated process holds in the real one. */
  discard(): void {
    for (const cleanup of this.#cleanups.splice(0)) cleanup();
  }
}
