import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { inEveryOrder, serializable, spec } from '../../../../checker/index.ts';

class Store {
  value = 0;
  reads = 0;
  rows: object[] = [];
  list: string[] = [];

  async get() {
    this.reads++;
    return this.value;
  }
  async replace(old: number, value: number) {
    if (this.value !== old) throw new Error('conflict');
    this.value = value;
  }
  async set(value: number) {
    this.value = value;
  }
  async insert(row: object) {
    this.rows.push(row);
  }
  async push(item: string) {
    this.list.push(item);
  }
}

type Client = Pick<Store, 'get' | 'replace' | 'set' | 'insert' | 'push'>;
type Task = (store: Client, name: string) => unknown;

const twice = (
  task: Task,
  ignore: readonly string[] = [],
  excusedResults: readonly unknown[] = [],
) =>
  spec(
    inEveryOrder({
      name: 'store',
      world: () => ({ store: new Store() }),
      tasks: { ann: ({ store }) => task(store, 'ann'), bob: ({ store }) => task(store, 'bob') },
    }),
    { about: 'two tasks', properties: [serializable({ ignore, excusedResults })] },
  );

const outcomeOf = async (task: Task, ignore?: readonly string[]) =>
  (await check(twice(task, ignore))).outcome;

const increment: Task = async (store) => store.set((await store.get()) + 1);
const optimistic = async (store: Client) => {
  const old = await store.get();
  await store.replace(old, old + 1);
};
const sleep = (milliseconds: number) => new Promise((resolve) => setTimeout(resolve, milliseconds));

test('a lost update is shown beside the nearest serial outcome, also in a replay', async () => {
  const reason = '(ann, then bob), store.value has 1 instead of 2';
  expect((await check(twice(increment))).counterexample?.text).toContain(reason);
  const schedule = ['ann', 'ann', 'bob', 'bob', 'bob', 'ann'];
  expect((await check(twice(increment), { schedule })).counterexample?.text).toContain(reason);
});

test('results count, even if the data is right', async () => {
  const claim: Task = async (store) => (await store.get()) === 0 && store.set(1).then(() => true);
  expect(await outcomeOf(claim)).toBe('violated');
  expect(await outcomeOf(claim, ['ann.result', 'bob.result'])).toBe('holds');
});

test('a task that throws counts as not having run only if it has changed nothing', async () => {
  expect(await outcomeOf(optimistic, ['store.reads'])).toBe('holds');
  const halfDone: Task = (store) => store.insert({}).then(() => optimistic(store));
  expect(await outcomeOf(halfDone, ['store.reads'])).toBe('violated');
});

test('random values and times are ignored and named, but the rest of their rows is not', async () => {
  const stamp = () => ({ id: crypto.randomUUID(), at: Date.now() });
  const retrying: Task = (store) => {
    const row = stamp();
    return optimistic(store).then(
      () => store.insert(row),
      () => sleep(5).then(() => retrying(store, '')),
    );
  };
  const { outcome, reexecution } = await check(twice(retrying, ['store.reads']));
  expect(outcome).toBe('holds');
  expect(reexecution?.caveats[0]).toContain('ignored store.reads, store.rows.at, store.rows.id.');
  const numbering: Task = async (store) => {
    const number = await store.get();
    await store.set(1);
    await store.insert({ ...stamp(), number });
  };
  expect(await outcomeOf(numbering)).toBe('violated');
});

test('a warning says if everything that the tasks write is masked', async () => {
  const codesOf = async (task: Task, ignore?: readonly string[]) =>
    (await check(twice(task, ignore))).diagnostics.map(({ code }) => code);
  const stamp: Task = (store) => store.set(Date.now());
  expect(await codesOf(stamp)).toEqual(['all-changes-ignored']);
  expect(await codesOf(increment, ['store.value', 'store.reads'])).toEqual(['all-changes-ignored']);
  expect(await codesOf((store, name) => store.push(`${name} ${Date.now()}`))).toEqual([]);
  expect(await codesOf((store) => store.set(0))).toEqual([]);
});

test('an excused result means that the task has not run, if it has changed nothing', async () => {
  const tryAdd: Task = (store) => optimistic(store).catch(() => ({ status: 'busy' }));
  const outcomeWith = async (task: Task, status: string) =>
    (await check(twice(task, ['store.reads'], [{ status }]))).outcome;
  expect(await outcomeWith(tryAdd, 'busy')).toBe('holds');
  expect(await outcomeWith(tryAdd, 'closed')).toBe('violated');
  const halfDone: Task = (store, name) => store.insert({}).then(() => tryAdd(store, name));
  expect(await outcomeWith(halfDone, 'busy')).toBe('violated');
  expect(() => serializable({ excusedResults: [() => true] })).toThrow('that a task returns');
  expect(() => serializable({ excusedErrors: [23505 as never] })).toThrow('a string');
});

test('rows have no order, but lists have', async () => {
  const rows: Task = (store, name) => store.insert({ name }).then(() => store.insert({ name }));
  const list: Task = (store, name) => store.push(name).then(() => store.push(name));
  expect([await outcomeOf(rows), await outcomeOf(list)]).toEqual(['holds', 'violated']);
});

test('a serial execution includes timers and any order within one task', async () => {
  const sleepy: Task = async (store) => {
    const old = await store.get();
    await sleep(10);
    await store.set(old + 1);
  };
  expect(await outcomeOf(sleepy)).toBe('violated');
  const both: Task = (store, name) =>
    name === 'ann' ? Promise.all([store.push('a'), store.push('b')]) : store.get();
  expect(await outcomeOf(both)).toBe('holds');
});

test('the requests of a server run one after another', async () => {
  const model = inEveryOrder({
    name: 'server',
    world: () => ({ store: new Store() }),
    tasks: {
      app: ({ store }) => ({
        ann: () => increment(store, 'ann'),
        bob: () => increment(store, 'bob'),
      }),
    },
  });
  const requests = spec(model, { about: 'two requests', properties: [serializable()] });
  expect((await check(requests)).counterexample?.text).toContain('store.value has 1 instead of 2');
});

test('a search that is stopped is inconclusive', async () => {
  const { outcome } = await check(twice(increment), { limits: { seconds: 1e-9 } });
  expect(outcome).toBe('inconclusive');
});

test('faults, waiting tasks, unknown paths and snapshots are rejected', async () => {
  await expect(check(twice(increment), { set: { crash: 1 } })).rejects.toThrow('the fault crash');
  const waiting: Task = async (store, name) => {
    while (name === 'bob' && (await store.get()) === 0) await sleep(10);
    await store.set(1);
  };
  await expect(check(twice(waiting))).rejects.toThrow('in the order bob, the last one does not');
  await expect(check(twice(increment, ['db.jobs']))).rejects.toThrow('ignore has "db.jobs"');
  expect(() => serializable({ ignore: 'db' as never })).toThrow('it must be an array');
  const model = inEveryOrder({
    name: 'snapshots',
    world: { store: new Store() },
    tasks: { ann: ({ store }) => store.get() },
  });
  const snapshots = async () => check(spec(model, { about: 'one', properties: [serializable()] }));
  await expect(snapshots()).rejects.toThrow('serializable works only');
});
