/** Random programs of timers, immediates and promises, which run unchanged in Node.js and in the virtual event loop. */

type Random = (limit: number) => number;

const KINDS = ['timeout', 'timeout', 'timeout', 'immediate', 'interval', 'await', 'tick'] as const;
const DELAYS = [1, 5, 10, 20] as const;

export interface Callback {
  readonly name: string;
  readonly kind: (typeof KINDS)[number] | 'message';
  readonly delay: number;
  /** What it does to another timer, if that is pending. */
  readonly effect: readonly ['clear' | 'refresh', name: string] | undefined;
  readonly starts: Callback[];
}

export interface Program {
  readonly main: Callback;
  readonly messages: readonly Callback[];
}

export function randomProgram(random: Random): Program {
  const names = [...'abcde'];
  const pick = <Item>(items: readonly Item[]) => items[random(items.length)]!;
  const callback = (name: string, kind: Callback['kind'], mayRefresh = false): Callback => {
    const effect = [mayRefresh && random(2) ? 'refresh' : 'clear', pick(names)] as const;
    return { name, kind, delay: pick(DELAYS), effect: random(4) ? undefined : effect, starts: [] };
  };
  const main = callback('main', 'message');
  const messages = ['x', 'y'].slice(random(2)).map((name) => callback(name, 'message', true));
  const parents = [main, main, ...messages];
  for (const name of names) {
    const child = callback(name, pick(KINDS));
    pick(parents).starts.push(child);
    if (child.kind !== 'interval') parents.push(child);
  }
  return { main, messages };
}

export interface PendingTimer {
  readonly handle: NodeJS.Timeout;
  readonly delay: number;
  /** The number of the step that started it. */
  step: number;
}

/** One execution of a program. An interval fires twice. */
export class Execution {
  readonly order: string[] = [];
  readonly timers = new Map<string, PendingTimer>();
  /** The step that started each pending immediate. */
  readonly immediates = new Map<string, number>();
  #step = 0;
  readonly #onFire: (timer: PendingTimer, pending: readonly PendingTimer[]) => void;

  constructor(onFire: (timer: PendingTimer, pending: readonly PendingTimer[]) => void) {
    this.#onFire = onFire;
  }

  step(callback: Callback): void {
    this.#step++;
    this.#run(callback);
  }

  #run({ name, effect, starts }: Callback): void {
    this.order.push(name);
    if (effect?.[0] === 'clear') this.#clear(effect[1]);
    const refreshed = effect?.[0] === 'refresh' && this.timers.get(effect[1]);
    if (refreshed) Object.assign(refreshed, { step: this.#step }).handle.refresh();
    for (const child of starts) this.#start(child);
  }

  #clear(name: string): void {
    clearTimeout(this.timers.get(name)?.handle);
    this.timers.delete(name);
  }

  #start(callback: Callback): void {
    const { name, kind, delay } = callback;
    if (kind === 'await') Promise.resolve().then(() => this.#run(callback));
    else if (kind === 'tick') process.nextTick(() => this.#run(callback));
    else if (kind === 'immediate') {
      this.immediates.set(name, this.#step);
      setImmediate(() => {
        this.immediates.delete(name);
        this.step(callback);
      });
    } else {
      const fire = () => this.#fire(callback);
      const handle = kind === 'interval' ? setInterval(fire, delay) : setTimeout(fire, delay);
      this.timers.set(name, { handle, delay, step: this.#step });
    }
  }

  #fire(callback: Callback): void {
    const timer = this.timers.get(callback.name)!;
    this.#onFire(timer, [...this.timers.values()]);
    timer.step = this.#step + 1;
    if (callback.kind === 'timeout' || this.order.includes(callback.name))
      this.#clear(callback.name);
    this.step(callback);
  }
}
