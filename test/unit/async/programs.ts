/** Small programs that store a bug if time passes in a certain way, and their spec for either executor. */

import { inEveryOrder, invariant, type Spec, spec } from '../../../checker/index.ts';

export const sleep = (milliseconds: number) =>
  new Promise((resolve) => setTimeout(resolve, milliseconds));

export class Store {
  values: Record<string, unknown> = {};
  log: unknown[] = [];
  async get(key: string) {
    return this.values[key];
  }
  async set(key: string, value: unknown) {
    this.values[key] = value;
  }
  async add(entry: unknown) {
    this.log.push(entry);
  }
  async has(entry: unknown) {
    return this.log.includes(entry);
  }
  async size() {
    return this.log.length;
  }
  async tryLease(milliseconds: number) {
    if (Date.now() < Number(this.values['leaseEnd'])) return false;
    this.values['leaseEnd'] = Date.now() + milliseconds;
    return true;
  }
  note(_line: string) {}
}

export type Task = (world: { store: Omit<Store, 'values' | 'log'> }) => unknown;
export type Tasks = Readonly<Record<string, Task>>;

export const NO_BUG = 'no bug is stored';

/** The invariant of a spec with this store. Its state has no type, because the two executors give it different ones. */
export const storeNever = (isWrong: (store: Store) => unknown) =>
  invariant(NO_BUG, (state) => !isWrong(Object(state).store));

/** @param fields those of the spec, and the parameters of its model */
export function specOfTasks(
  isLive: boolean,
  tasks: Tasks,
  { parameters = {}, ...fields }: Record<string, object> = {},
): Spec {
  const definition = { name: 'store', tasks, parameters: parameters as Record<never, never> };
  const model = isLive
    ? inEveryOrder({ ...definition, world: () => ({ store: new Store() }) })
    : inEveryOrder({ ...definition, world: { store: new Store() } });
  const properties = [storeNever(({ values, log }) => values['bug'] || log.includes('bug'))];
  // The two models have different types.
  return spec(model as never, { about: 'a small program', properties, ...fields } as never);
}

/** Its request fails after `ticks` ticks of an interval. */
export const ticking = (ticks: number): Tasks => ({
  server({ store }) {
    let count = 0;
    const interval = setInterval(() => count++, 1000);
    return {
      async stop() {
        clearInterval(interval);
        await store.set('bug', count >= ticks);
      },
    };
  },
});

/** It stores its time in a form that Holds does not recognise. */
export const oncePerDay: Task = async ({ store }) => {
  const last = await store.get('last');
  if (last !== undefined && Date.now() - Date.parse(String(last)) > 86_400_000)
    await store.set('bug', true);
  await store.set('last', new Date().toISOString());
};

/** It stores the bug if at least `count` calls outlast their timeouts. */
export const timingOut = (timeout: number, count = 1): Tasks => ({
  async ann({ store }) {
    let timeouts = 0;
    for (let call = 0; call < count; call++) {
      const timer = setTimeout(() => timeouts++, timeout);
      await store.add('work');
      clearTimeout(timer);
    }
    if (timeouts === count) await store.add('bug');
  },
});

/** It stores the bug if a call is pending during one round of its interval. */
export const slowInRound = (round: number): Tasks => ({
  async ann({ store }) {
    let rounds = 0;
    const interval = setInterval(() => rounds++, 1000);
    await sleep(1000 * round - 500);
    await store.add('work');
    clearInterval(interval);
    if (rounds === round) await store.add('bug');
  },
});

export const outlasting = (count: number): Tasks => ({
  async ann({ store }) {
    let fired = 0;
    const timers = Array.from({ length: count }, (_, at) =>
      setTimeout(() => fired++, 100 + at * 100),
    );
    await store.add('work');
    for (const timer of timers) clearTimeout(timer);
    if (fired === count) await store.add('bug');
  },
});

/** Bob stores the bug if Ann's call is still pending after he has polled `count` times. */
export const polling = (count: number): Tasks => ({
  ann: ({ store }) => store.add('lock').then(() => store.add('unlock')),
  async bob({ store }) {
    if (!(await store.has('lock'))) return;
    for (let polls = 0; !(await store.has('unlock')); polls++) {
      if (polls === count) return store.add('bug');
      await sleep(100);
    }
  },
});

export const isRare = () => Math.random() < 0.001;

export const RARE = {
  'before the first call': { ann: ({ store }) => store.add(isRare() && 'bug') },
  'after a timer': {
    ann: ({ store }) =>
      sleep(50).then(() => store.add(isRare() && Date.now() % 1000 === 50 && 'bug')),
  },
  'in a request': { server: ({ store }) => ({ ann: () => store.add(isRare() && 'bug') }) },
  'after an id in the same step': {
    ann: ({ store }) => store.add(Array.from({ length: 20 }, Math.random) && isRare() && 'bug'),
  },
  'after other draws': {
    ann: ({ store }) =>
      store.add([1, 2, 3].map(Math.random)).then(() => store.add(isRare() && 'bug')),
  },
} satisfies Record<string, Tasks>;

export const partway: Tasks = {
  server({ store }) {
    const start = Date.now();
    const isInWindow = () => Date.now() - start > 7000 && Date.now() - start < 9000;
    return {
      ann: async () =>
        Date.now() - start < 9000 && store.add('work').then(() => store.add(isInWindow() && 'bug')),
    };
  },
};
