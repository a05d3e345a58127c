import fc from 'fast-check';
import { expect, test } from 'vitest';
import { hasNewSeed } from '../../../support/samples.ts';
import { endsOf } from '../results.ts';

/** Long enough for all shorter callbacks to run first, unless the machine is busy. */
const LONG = 40;

type Handle = NodeJS.Timeout | NodeJS.Immediate | undefined;

const SCHEDULERS = {
  tick: (callback) => void process.nextTick(callback),
  promise: (callback) => void Promise.resolve().then(callback),
  microtask: (callback) => void queueMicrotask(callback),
  immediate: (callback) => setImmediate(callback),
  zero: (callback) => setTimeout(callback, 0),
  one: (callback) => setTimeout(callback, 1),
  fraction: (callback) => setTimeout(callback, 0.5),
  long: (callback) => setTimeout(callback, LONG),
  interval: (callback) => setInterval(callback, 1),
} satisfies Record<string, (callback: () => void) => Handle>;

/** A callback, which schedules its children and may clear or refresh an earlier timer. */
interface Callback {
  readonly how: keyof typeof SCHEDULERS;
  readonly effect: 'none' | 'clear' | 'refresh';
  readonly target: number;
  readonly children: readonly Callback[];
}

const callbacks = (depth: number): fc.Arbitrary<readonly Callback[]> =>
  depth === 0
    ? fc.constant([])
    : fc.array(
        fc.record({
          how: fc.constantFrom(...(Object.keys(SCHEDULERS) as Callback['how'][])),
          effect: fc.constantFrom('none', 'none', 'clear', 'refresh'),
          target: fc.nat(3),
          children: callbacks(depth - 1),
        }),
        { minLength: depth === 3 ? 2 : 0, maxLength: depth === 3 ? 3 : 2 },
      );

/** One call of a callback. Calls are numbered from 1. */
interface Call {
  readonly how: Callback['how'];
  readonly number: number;
  /** The number of callbacks that are still to run, including this one. */
  readonly pending: number;
  /** For a timer, the call that last started it, or 0 for the program itself. */
  readonly startedBy: number | undefined;
}

/** Runs a program on the globals that it finds, and resolves to the order of its callbacks. */
function orderOf(program: readonly Callback[], observe?: (call: Call) => void): Promise<string> {
  const order: string[] = [];
  const timers: NodeJS.Timeout[] = [];
  /** How often each timer or other callback is still to run. */
  const pending = new Map<unknown, number>();
  const cleared = new Set<unknown>();
  const startedBy = new Map<unknown, number>();
  return new Promise((resolve) => {
    const schedule = (callback: Callback, name: string) => {
      let isFirst = true;
      const handle: Handle = SCHEDULERS[callback.how](() => {
        order.push(name);
        observe?.({
          how: callback.how,
          number: order.length,
          pending: [...pending.values()].filter((count) => count > 0).length,
          startedBy: startedBy.get(key),
        });
        // An interval starts itself again.
        startedBy.set(key, order.length);
        pending.set(key, pending.get(key)! - 1);
        if (pending.get(key) === 0 && callback.how === 'interval') clear(timer!);
        if (isFirst) act(callback, name);
        isFirst = false;
        if ([...pending.values()].every((count) => count === 0)) resolve(order.join(' '));
      });
      const key = handle ?? name;
      const timer = handle !== undefined && 'refresh' in handle ? handle : undefined;
      if (timer !== undefined) {
        timers.push(timer);
        startedBy.set(timer, order.length);
      }
      pending.set(key, callback.how === 'interval' ? 2 : 1);
    };
    const clear = (timer: NodeJS.Timeout) => {
      clearTimeout(timer);
      cleared.add(timer);
      pending.set(timer, 0);
    };
    const act = ({ how, effect, target, children }: Callback, name: string) => {
      const timer = timers[target];
      if (timer !== undefined && effect === 'clear') clear(timer);
      // Node.js picks the next timer before it runs microtasks, so a refresh in one may come too late. Holds does not imitate that.
      const canRefresh = !['tick', 'promise', 'microtask'].includes(how) && !cleared.has(timer);
      if (timer !== undefined && effect === 'refresh' && canRefresh) {
        pending.set(timer.refresh(), Math.max(1, pending.get(timer)!));
        startedBy.set(timer, order.length);
      }
      for (const [at, child] of children.entries()) schedule(child, `${name}${at}`);
    };
    for (const [at, callback] of program.entries()) schedule(callback, String(at));
  });
}

/**
 * If a millisecond passes in the microtasks after a timer, the libuv of Node.js 20 repeats the phase of timers before any immediate runs.
 * Holds follows later versions, as the manual says.
 */
const MAY_REPEAT_TIMERS = Number.parseInt(process.versions.node, 10) < 22;

/**
 * The order in plain Node.js, unless it depends on how long the code took: a long timer competed with another callback, or the phase of
 * timers was repeated.
 */
async function realOrderOf(program: readonly Callback[]): Promise<string | undefined> {
  let isTimed = false;
  let firstOfPhase: number | undefined;
  const observe = ({ how, number, pending, startedBy }: Call) => {
    isTimed ||= how === 'long' && pending > 1;
    if (!MAY_REPEAT_TIMERS || startedBy === undefined) return;
    firstOfPhase ??= number;
    isTimed ||= startedBy >= firstOfPhase;
    setImmediate(() => {
      firstOfPhase = undefined;
    });
  };
  const order = await new Promise<string>((resolve) =>
    setImmediate(() => resolve(orderOf(program, observe))),
  );
  return isTimed ? undefined : order;
}

test('the order of callbacks in plain Node.js is among those that Holds explores', async () => {
  await fc.assert(
    fc.asyncProperty(callbacks(3), async (program) => {
      const real = await realOrderOf(program);
      fc.pre(real !== undefined);
      const { ends, only } = await endsOf(() => orderOf(program), { preemptions: 99 });
      expect(only).toEqual([]);
      expect(ends).toContain(`done "${real}"`);
    }),
    { numRuns: hasNewSeed ? 80 : 4 },
  );
});
