import { readFile } from 'node:fs/promises';
import { expect, test, vi } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import '../../../../checker/commands/library/vitest.ts';
import {
  atEnd,
  caller,
  inEveryOrder,
  invariant,
  onCrash,
  reachable,
  spec,
} from '../../../../checker/index.ts';
import {
  NO_HANG,
  NO_TASK_FAILURE,
} from '../../../../checker/language/model/built-in-properties.ts';
import { Counter, counting, increment, type Store, sleep } from './counter.ts';

test('the search finds a lost update in a private field, with one preemption', async () => {
  const { counterexample } = await check(counting(increment));
  expect(counterexample?.text).toMatchInlineSnapshot(`
    "counter: 4 steps

       1  ann  store.get() → 0
       2  bob  store.get() → 0
       3  bob  store.set(1), returns: store.value 0 → 1
       4  ann  store.set(1), returns

    Violated: both count
      expected 1 to be 2 // Object.is equality
        at test/unit/async/reexecution/counter.ts:37
    "
  `);
  expect(counterexample?.trace.schedule).toEqual(['ann', 'ann', 'bob', 'bob', 'bob', 'ann']);
});

test('the search runs each interleaving once', async () => {
  // Each task has three moves, its start and two calls, so there are 6! / (3! 3!) interleavings.
  const twice = counting((store) => store.get().then(() => store.add()));
  const all = await check(twice, { set: { preemptions: 9 } });
  expect(all).toMatchObject({ outcome: 'holds', states: 20, only: [] });
  const serial = await check(twice, { set: { preemptions: 0 } });
  expect(serial).toMatchObject({
    states: 2,
    only: ['every interleaving with up to 0 preemptions'],
  });
});

test('the search names the bound that it has completed when a limit stops it', async () => {
  const twice = counting((store) => store.get().then(() => store.add()));
  const checked = await check(twice, { limits: { states: 7 } });
  expect(checked).toMatchObject({ outcome: 'inconclusive', reexecution: { completedCost: 1 } });
  expect(checked.properties).toMatchObject([{ status: 'undecided' }]);
});

test('the search runs a saved schedule, also after the fix', async () => {
  const schedule = (await check(counting(increment))).counterexample?.trace.schedule ?? [];
  expect(await check(counting(increment), { schedule })).toMatchObject({
    outcome: 'violated',
    states: 1,
  });
  await expect(counting((store) => store.add())).toHold({ schedule });
  await expect(expect(counting(increment)).toHold()).rejects.toThrow(
    "toHold({ schedule: [ 'ann', 'ann', 'bob',",
  );
  await expect(check(counting(increment), { schedule: ['cem'] })).rejects.toThrow(
    'none of the tasks',
  );
});

test('the search waits for files and import(), and does not sleep for timers', async () => {
  const slow = async (store: Store) => {
    const value = await store.get();
    await Promise.all([readFile('package.json'), import('../runtime/lazy.ts')]);
    await sleep(3_600_000);
    await store.set(value + 1);
  };
  await expect(counting(slow)).toBeViolated({ by: 'both count' });
});

test('the search lets checks take turns', async () => {
  const both = await Promise.all(
    [increment, (store: Store) => store.add()].map((task) => check(counting(task))),
  );
  expect(both.map(({ outcome }) => outcome)).toEqual(['violated', 'holds']);
});

test('the search frees a lock of a module when it abandons an execution', async () => {
  let last: Promise<unknown> = Promise.resolve();
  const locked = (store: Store) => {
    const result = last.then(() => increment(store).then(() => store.get()));
    last = result.catch(() => {});
    return result;
  };
  const model = inEveryOrder({
    name: 'mutex',
    world: () => ({ store: new Counter() }),
    tasks: { ann: ({ store }) => locked(store), bob: ({ store }) => locked(store) },
  });
  const properties = [
    invariant<NonNullable<typeof model.types>['subject']>(
      'below 2',
      ({ store }) => store.value < 2,
    ),
  ];
  await expect(spec(model, { about: 'x', properties })).toBeViolated({ by: 'below 2' });
});

test('a live fake may be a closure, a mock or a function, and sees its caller', async () => {
  const model = inEveryOrder({
    name: 'mail',
    world: () => {
      const sent = new Set<string>();
      const log = { has: (id: string) => sent.has(id), add: (id: string) => void sent.add(id) };
      return { log, send: vi.fn(async () => caller()) };
    },
    tasks: {
      async hook({ log, send }) {
        if (await log.has('order-1')) return 'known';
        await log.add('order-1');
        return send();
      },
    },
  });
  const mail = spec(model, {
    about: 'a webhook sends one mail',
    properties: [
      atEnd('one mail', ({ send }) => expect(send).toHaveBeenCalledTimes(1)),
      reachable('the hook sends it', ({ hook }) => hook.result === 'hook'),
    ],
  });
  await expect(mail).toHold({ strict: true });
  await expect(mail).toBeViolated({ set: { duplication: 1 }, by: 'one mail' });
});

test('a live fake replaces an imported object', async () => {
  const imported = new Counter();
  const model = inEveryOrder({
    name: 'imported',
    world: () => ({ store: new Counter() }),
    replaces: { store: imported },
    tasks: { ann: () => increment(imported), bob: () => increment(imported) },
  });
  const replaced = spec(model, {
    about: 'x',
    properties: [atEnd('2', ({ store }) => store.value === 2)],
  });
  await expect(replaced).toBeViolated({ by: '2' });
  expect(imported.value).toBe(0);
});

test('a live fake may block a call, and release a lock when its holder crashes', async () => {
  const locking = (releases: boolean) => {
    const world = () => {
      const queue: { task: string; grant: () => void }[] = [];
      const leave = (task: string) => {
        queue.splice(0, queue.length, ...queue.filter((one) => one.task !== task));
        queue[0]?.grant();
      };
      const acquire = () =>
        new Promise<void>((grant) => {
          queue.push({ task: caller(), grant });
          queue[0]?.grant();
        });
      return {
        lock: {
          acquire,
          release: async () => leave(caller()),
          [onCrash]: releases ? leave : () => {},
        },
      };
    };
    const task = ({
      lock,
    }: {
      lock: Pick<ReturnType<typeof world>['lock'], 'acquire' | 'release'>;
    }) => lock.acquire().then(() => lock.release());
    const model = inEveryOrder({ name: 'lock', world, tasks: { ann: task, bob: task } });
    return spec(model, { about: 'x', properties: [], faults: { crash: 1 } });
  };
  await expect(locking(true)).toHold();
  await expect(locking(false)).toBeViolated({ by: NO_HANG });
});

test('a live fake may respond late, which leaves a stale value in shared memory', async () => {
  let cached: number | undefined;
  const model = inEveryOrder({
    name: 'cache',
    world: () => {
      cached = undefined;
      return { store: new Counter() };
    },
    tasks: {
      async reader({ store }) {
        cached = await store.get();
      },
      async writer({ store }) {
        await store.add();
        cached = undefined;
      },
    },
  });
  const cache = spec(model, { about: 'x', properties: [atEnd('fresh', () => cached !== 0)] });
  await expect(cache).toHold();
  await expect(cache).toBeViolated({ set: { delay: 1 } });
});

test('a live fake finishes a call that nobody awaits, but its other timers do not fire during atEnd', async () => {
  const model = inEveryOrder({
    name: 'expiry',
    world: () => {
      const keys = new Set<string>();
      const put = async (key: string) => {
        await sleep(50);
        keys.add(key);
        setTimeout(() => keys.delete(key), 60_000);
      };
      return { cache: { put, has: (key: string) => sleep(50).then(() => keys.has(key)) } };
    },
    tasks: { ann: ({ cache }) => void cache.put('a') },
  });
  await expect(
    spec(model, {
      about: 'x',
      faults: { slowCall: 0 },
      properties: [atEnd('kept', ({ cache }) => cache.has('a'))],
    }),
  ).toHold();
});

const failures: Record<string, (store: Store) => unknown> = {
  'a failed assertion': async (store) => expect(await store.get()).toBe(7),
  'a TypeError': async (store) => Object(await store.get()).missing(),
  'an unhandled rejection': (store) => void store.add().then(() => Promise.reject(new Error('x'))),
  'an exception in a timer': (store) =>
    store.add().then(() => void setTimeout(() => JSON.parse('{'), 5)),
};

test.each(Object.entries(failures))(
  'the end of a task is a violation after %s',
  async (_, task) => {
    await expect(counting(task)).toBeViolated({ by: NO_TASK_FAILURE });
  },
);

test('the end of a task is missed if it loops forever, and atEnd is then undecided', async () => {
  const looping = counting(async (store) => {
    for (;;) await store.get();
  });
  const { outcome, diagnostics } = await check(looping, {
    set: { maxSteps: 5, preemptions: 0 },
  });
  expect(outcome).toBe('inconclusive');
  expect(diagnostics.map(({ code }) => code)).toContain('task-cut-off');
});
