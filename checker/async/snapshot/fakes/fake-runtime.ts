/** The virtual clock, timers and random numbers that the methods of a snapshotted fake see. */

import { minBy } from '../../../language/collections.ts';
import { hashOf } from '../../../language/values/hash.ts';
import { randomNumbers } from '../../../language/values/random-numbers.ts';
import { drainMicrotasks } from '../../runtime/microtasks.ts';
import { abortSearch, type Runtime } from '../../runtime/runtime.ts';
import { VirtualHost } from '../../runtime/virtual-host.ts';
import { type PendingTimer, VirtualTimers } from '../../runtime/virtual-timers.ts';

/** The implicit inputs of a call. Each is read only if the fake depends on it. */
export interface CallInputs {
  /** The name of the calling task. */
  caller(): string;
  /** Identifies the call among all calls of an execution, whatever their order. */
  seed(): string;
  /** The milliseconds since the virtual clock started. */
  time(): number;
  /** Whether random ids have their second order. */
  reversesIds(): boolean;
}

type TimerEntry = readonly [id: number, timer: PendingTimer];

/**
 * The clock, the timers and the random numbers of a fake. Random numbers are seeded for each call, so a task gets the same ids in every
 * interleaving, and the states merge.
 */
class FakeHost extends VirtualHost {
  /** The label of the timers that are started now. */
  label = '';
  /** How long the present call has slept. */
  slept = 0;
  /** If this is set, the call began this long ago, and its sleeps move its clock. Otherwise the clock stands still. */
  age: number | undefined;
  /** The time from which timers count. If it is undefined, they count from the present call, which then does not depend on the time. */
  origin: number | undefined;
  inputs: CallInputs | undefined;
  draw: ((limit: number) => number) | undefined;
  /** The random ids that the present call has drawn. */
  ids: (readonly number[])[] = [];
  #count = 0;

  override readonly timers = new VirtualTimers({
    elapsed: () => this.sinceOrigin() + this.slept,
    advanceTo: (due) => {
      this.slept = Math.max(this.slept, due - this.sinceOrigin());
    },
    identify: () => [this.#count++, this.label],
  });

  constructor(onChoice: (source: string) => void) {
    super({
      onChoice,
      seed: '',
      onId: (digits) => this.ids.push(digits),
      reversesIds: () => this.inputs?.reversesIds() === true,
      time: () => this.#start() + (this.age === undefined ? 0 : this.slept),
    });
  }

  /** The time as the timers count it. */
  sinceOrigin(): number {
    return this.origin === undefined ? 0 : (this.inputs?.time() ?? 0) - this.origin;
  }

  #start(): number {
    return (this.inputs?.time() ?? 0) - (this.age ?? 0);
  }

  override random(): number {
    this.hasDrawn = true;
    this.draw ??= randomNumbers(hashOf(this.inputs?.seed() ?? ''));
    return this.draw(2 ** 32) / 2 ** 32;
  }
}

/** The runtime in which the methods and the timers of a fake run. */
export class FakeRuntime implements Runtime {
  readonly host: FakeHost;
  /** The errors that nothing has caught. */
  readonly uncaughtErrors: unknown[] = [];

  /** @param onChoice see `HostOptions` */
  constructor(onChoice = (_source: string): void => {}) {
    this.host = new FakeHost(onChoice);
  }

  /** Starts a call or the callback of a timer. */
  begin(inputs: CallInputs, label: string, age?: number): void {
    Object.assign(this.host, { inputs, label, age });
    Object.assign(this.host, { slept: 0, hasReadDate: false, draw: undefined, ids: [] });
    this.host.beginCallback(true);
  }

  /** The pending timer that is due first, among those that pass a test. */
  firstTimer(test: (timer: PendingTimer) => boolean = () => true): TimerEntry | undefined {
    const timers = [...this.host.timers.pending()].filter(([, timer]) => test(timer));
    return minBy(timers, ([, { due }]) => due);
  }

  fire(id: number): void {
    try {
      this.host.timers.fire(id);
    } catch (error) {
      this.uncaught(error);
    }
    this.settle();
  }

  settle(): void {
    drainMicrotasks((error) => this.uncaught(error));
  }

  callFake(fakeName: string): never {
    return abortSearch(`a fake calls ${fakeName}, but only the code under test may do that.`);
  }

  replacementFor(): never {
    return abortSearch(
      'a fake uses an object listed in replaces, but only the code under test may do that.',
    );
  }

  caller(): string {
    return this.host.inputs?.caller() ?? '';
  }

  uncaught(error: unknown): void {
    this.uncaughtErrors.push(error);
  }
}
