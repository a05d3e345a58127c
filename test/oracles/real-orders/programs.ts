// Small random programs with timers, immediates, ticks, promises, requests and busy waiting. Each returns the order of its callbacks.
import * as timers from 'node:timers/promises';

const KINDS = {
  queues: ['tick', 'promise', 'microtask', 'immediate', 'timeout0', 'timeout', 'yield', 'request'],
  timers: ['timeout', 'timeout', 'timeout0', 'sleep', 'abort', 'interval', 'immediate', 'request'],
  blocked: ['timeout', 'timeout', 'sleep', 'interval', 'immediate', 'block', 'block'],
} as const;

type Kind = (typeof KINDS)[keyof typeof KINDS][number];

export type Program = readonly {
  readonly id: number;
  readonly kind: Kind;
  readonly ms: number;
  /** The operations that its callback starts. */
  readonly next: Program;
}[];

function generate(kinds: readonly Kind[], seed: number): Program {
  let state = seed * 7919 + 13;
  let id = 0;
  const pick = <Item>(items: readonly Item[]): Item => {
    state = (Math.imul(state, 1103515245) + 12345) | 0;
    return items[(state >>> 12) % items.length]!;
  };
  const delayOf = (kind: Kind) => {
    if (kind === 'block') return pick([35, 65]);
    return ['timeout', 'sleep', 'abort', 'interval'].includes(kind) ? pick([20, 50, 80]) : 0;
  };
  const list = (depth: number): Program =>
    Array.from({ length: Math.min(depth > 0 ? pick([0, 1, 2]) : 2, 6 - id) }, () => {
      const kind = pick(kinds);
      return { id: id++, kind, ms: delayOf(kind) };
    }).map((item) => ({
      ...item,
      next: depth < 2 && item.kind !== 'block' ? list(depth + 1) : [],
    }));
  return list(0);
}

export const PER_FAMILY = 80;

export const PROGRAMS = Object.entries(KINDS).flatMap(([family, kinds]) =>
  Array.from({ length: PER_FAMILY }, (_, index) => ({
    name: `${family} ${index + 1}`,
    number: index + 1,
    program: generate(kinds, index + 1),
  })),
);

export async function run(program: Program, request: () => Promise<unknown>): Promise<string> {
  await request();
  const order: number[] = [];
  // Node.js drops the timer of a signal that nothing refers to, and does not wait for it.
  const signals: AbortSignal[] = [];
  const keepAlive = setTimeout(() => {}, 4e6);
  const start = ({ id, kind, ms, next }: Program[number]): Promise<unknown> =>
    new Promise((resolve) => {
      const callback = () => {
        order.push(id);
        return Promise.all(next.map(start));
      };
      const fire = () => resolve(callback());
      const operations = {
        tick: () => process.nextTick(fire),
        promise: () => Promise.resolve().then(fire),
        microtask: () => queueMicrotask(fire),
        immediate: () => setImmediate(fire),
        yield: () => timers.setImmediate().then(fire),
        timeout0: () => setTimeout(fire, 0),
        timeout: () => setTimeout(fire, ms),
        sleep: () => timers.setTimeout(ms).then(fire),
        request: () => request().then(fire),
        abort() {
          signals.push(AbortSignal.timeout(ms));
          signals.at(-1)?.addEventListener('abort', fire);
        },
        interval() {
          let first: Promise<unknown> | undefined;
          const interval = setInterval(() => {
            if (first === undefined) first = callback();
            else {
              clearInterval(interval);
              order.push(id);
              resolve(first);
            }
          }, ms);
        },
        block() {
          for (const end = Date.now() + ms; Date.now() < end; );
          resolve(undefined);
        },
      };
      operations[kind]();
    });
  await Promise.all(program.map(start));
  clearTimeout(keepAlive);
  return order.join('');
}
