/** The two orders of random ids, with both executors. */

import { randomBytes, randomUUID } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import {
  deadlockFree,
  inEveryOrder,
  invariant,
  type Spec,
  serializable,
  spec,
} from '../../../checker/index.ts';
import { configure } from '../../../checker/language/spec/configuration.ts';
import { referenceStateGraph } from '../../../checker/output/display/state-graph.ts';
import { StateNode } from '../../../checker/output/explorer/state-node.ts';
import { runInMacrotask } from '../../../checker/search/limits/macrotask.ts';
import { initialExecutions } from '../../../checker/search/trace/execution.ts';
import { run } from '../commands/cli/fake-io.ts';
import { countOfPass } from './counts.ts';
import { specOfTasks, storeNever, type Task, type Tasks } from './programs.ts';
import { comparable, searchWith } from './reexecution/parallel/in-process.ts';
import { PUNCTUAL, RESTART } from './rows.ts';

const addId: Task = ({ store }) => store.add(randomUUID());

const addTwo =
  (newId: () => string): Task =>
  ({ store }) =>
    store.add(newId()).then(() => store.add(newId()));

const afterTimeout: Task = async (world) => {
  let isLate = false;
  const timer = setTimeout(() => (isLate = true), 100);
  await world.store.get('work');
  clearTimeout(timer);
  if (isLate) await addTwo(randomUUID)(world);
};

const fromPool: Task = (world) => {
  const bytes = Array.from(crypto.getRandomValues(new Uint8Array(128)));
  return addTwo(() => Buffer.from(bytes.splice(0, 8)).toString('hex'))(world);
};

const afterAnn: Task = async (world) => (await world.store.size()) === 1 && addId(world);

type IdsTest = (ids: readonly unknown[]) => boolean;

/** Complements the first hexadecimal digits of an id. */
const complementOf = (start: string) =>
  start.replaceAll(/./g, (digit) => (15 - Number.parseInt(digit, 16)).toString(16));

/** Expects that the search sees two ids, and the complements of both. @param specOf makes a spec that passes its ids to a test */
async function expectBothOrders(specOf: (isWrong: IdsTest) => Spec, set = {}): Promise<void> {
  const pairs = new Set<string>();
  const note: IdsTest = (ids) =>
    ids.length > 1 && !pairs.add(`${ids[0]}`.slice(0, 8) + `${ids[1]}`.slice(0, 8));
  expect(await countOfPass(specOf(note), set)).toBeTypeOf('number');
  expect(pairs.size).toBeGreaterThan(1);
  expect(new Set(Array.from(pairs, complementOf))).toEqual(pairs);
}

class Table {
  ids: string[];
  constructor(ids: string[] = []) {
    this.ids = ids;
  }
  async insert() {
    this.ids.push(randomUUID());
  }
  /** A pending timer makes a snapshotted fake repeat its calls from a log. */
  async insertAndSweep() {
    setTimeout(() => {}, 60_000);
    await this.insert();
  }
}

describe.each([
  ['snapshotted', false],
  ['live', true],
])('with %s fakes', (_, isLive) => {
  const specOf = (tasks: Tasks, isWrong: IdsTest) =>
    specOfTasks(isLive, tasks, { properties: [storeNever(({ log }) => isWrong(log))] });

  test.each<[string, Tasks, object?]>([
    ['UUIDs', { ann: addTwo(randomUUID) }],
    ['random bytes', { ann: addTwo(() => randomBytes(8).toString('hex')) }],
    ['ids from one pool of bytes', { ann: fromPool }],
    ['the ids of two tasks', { ann: addId, bob: afterAnn }],
    ['ids that only a slow call leads to', { ann: afterTimeout }],
    ['the ids of two attempts', { ann: addId }, RESTART],
  ])('%s have both orders', (_, tasks, set) =>
    expectBothOrders((isWrong) => specOf(tasks, isWrong), set),
  );

  test.each(['insert', 'insertAndSweep'] as const)("so have the ids of a fake's %s", (method) => {
    const ann = ({ table }: { table: Omit<Table, 'ids'> }) =>
      table[method]().then(() => table[method]());
    const definition = { name: 'table', tasks: { ann } };
    const model = isLive
      ? inEveryOrder({ ...definition, world: () => ({ table: new Table() }) })
      : inEveryOrder({ ...definition, world: { table: new Table() } });
    const specWith = (isWrong: IdsTest) =>
      // The two models have different types.
      spec(model as never, {
        about: 'two rows',
        properties: [invariant('in order', (state) => !isWrong(Object(state).table.ids))],
      });
    return expectBothOrders(specWith, PUNCTUAL);
  });

  test('the second order is a preemption, and a pass says which were tried', async () => {
    const subject = specOfTasks(isLive, { ann: addTwo(randomUUID) });
    const caveatsWith = async (...options: string[]) =>
      (await run(['check', 'store', ...options], [subject])).out.match(/.*random ids.*/g);
    expect(await caveatsWith()).toEqual([expect.stringContaining('Two orders of random ids')]);
    expect(await caveatsWith('--set=preemptions=0')).toEqual([
      expect.stringContaining('Only one order of random ids'),
    ]);
  });

  test('one id adds nothing to a search', async () => {
    const countWith = (id: () => string) =>
      countOfPass(specOfTasks(isLive, { ann: ({ store }) => store.add(id()) }));
    expect(await countWith(randomUUID)).toBe(await countWith(() => 'fixed'));
  });

  test('a saved trace replays with its order', async () => {
    const texts: string[] = [];
    for (const isRising of [true, false]) {
      const subject = specOf(
        { ann: addTwo(randomUUID) },
        ([first, second]) => second !== undefined && `${first}` < `${second}` === isRising,
      );
      const { out, files } = await run(['check', 'store'], [subject]);
      const trace = [...files.keys()].find((name) => name.endsWith('.json')) ?? '';
      expect((await run(['replay', trace], [subject], { files })).out).toContain('confirmed');
      texts.push(...(out.match(/random ids sort in the opposite order/g) ?? []));
    }
    expect(texts).toHaveLength(1);
  });
});

describe('with snapshots', () => {
  const afterCall = (id: () => string): Spec =>
    specOfTasks(false, {
      ann: (world) =>
        world.store
          .size()
          .then(() => world.store.size())
          .then(() => addTwo(id)(world)),
    });

  test.each([
    ['no ids', () => 'fixed', false],
    ['two ids', randomUUID, true],
  ])(
    'a graph, a report and the explorer have the second order only if it matters: %s',
    async (_, id, isShown) => {
      const subject = afterCall(id);
      const graph = await runInMacrotask(() => referenceStateGraph(configure(subject, {})));
      expect(JSON.stringify(graph).includes('opposite order')).toBe(isShown);
      const { out } = await run(['check', 'store', '--format=json'], [subject]);
      expect(out.includes('order of ids')).toBe(isShown);
      const configuration = configure(subject, { set: PUNCTUAL });
      const [start] = initialExecutions(configuration).map(
        (one) => new StateNode(configuration, one),
      );
      await runInMacrotask(() => {
        for (let node = start; node; ) node = node.after(0);
      });
      expect(start?.offered).toHaveLength(isShown ? 2 : 1);
    },
  );

  test('the second order hides no deadlock from a replay', async () => {
    const properties = [deadlockFree('something can happen')];
    const subject = specOfTasks(false, { ann: () => new Promise(() => {}) }, { properties });
    const { files } = await run(['check', 'store'], [subject]);
    const trace = [...files.keys()].find((name) => name.endsWith('.json')) ?? '';
    expect((await run(['replay', trace], [subject], { files })).out).toContain('confirmed');
  });
});

describe('in re-executed code', () => {
  test('the ids that the world draws have both orders', () => {
    const model = inEveryOrder({
      name: 'seeded',
      world: () => ({ table: new Table([randomUUID(), randomUUID()]) }),
      tasks: { ann: ({ table }) => table.insert() },
    });
    const specWith = (isWrong: IdsTest) =>
      spec(model, {
        about: 'two old rows',
        properties: [
          invariant('in order', ({ ann, table }) => ann.at !== 'done' || !isWrong(table.ids)),
        ],
      });
    return expectBothOrders(specWith);
  });

  test('a parallel search tries the same executions', async () => {
    const ann: Task = async ({ store }) => {
      for (const entry of [1, 2, 3, 4]) await store.add(entry);
    };
    const bob: Task = async ({ store }) => {
      if ((await store.size()) === 2) for (const _ of [1, 2]) randomUUID();
    };
    const subject = specOfTasks(true, { ann, bob });
    const alone = comparable(await searchWith(0, subject));
    expect(alone.reexecution.caveats).toContainEqual(expect.stringContaining('Two orders'));
    expect(comparable(await searchWith(2, subject))).toEqual(alone);
  });

  test('serializable keeps the order of the serial executions', async () => {
    const ann: Task = ({ store }) => {
      const [first, second] = [randomUUID(), randomUUID()];
      return store.set('isRising', first < second);
    };
    const result = await check(specOfTasks(true, { ann }, { properties: [serializable()] }));
    expect([result.outcome, result.reexecution?.caveats]).toEqual([
      'holds',
      expect.arrayContaining(['Only one order of random ids was tried.']),
    ]);
  });
});
