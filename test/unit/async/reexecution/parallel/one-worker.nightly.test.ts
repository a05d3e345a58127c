// The search on one core is the oracle: with filters, the counts, the warnings and the traces must be the same.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { WaitSurvey } from '../../../../../checker/async/reexecution/search/wait-survey.ts';
import { check } from '../../../../../checker/commands/library/check.ts';
import {
  atEnd,
  inEveryOrder,
  reachable,
  serializable,
  spec,
} from '../../../../../checker/index.ts';
import { retriedPayment, silentListener, tornLine } from '../../network/programs.ts';
import { PORT, sleep, specOf } from '../../network/support.ts';
import { comparable, runningIn, searchWith } from './in-process.ts';

class Bus {
  order = '';
  readonly #listeners: ((text: string) => void)[] = [];

  async write(text: string) {
    this.order += text;
    return this.order;
  }
  async subscribe(listener: (text: string) => void) {
    this.#listeners.push(listener);
  }
  async publish(text: string) {
    for (const listener of this.#listeners) listener(text);
  }
}

type Client = Omit<Bus, 'order'>;

/** What the tasks of a random program are made of. Each kind needs another lesson, count or mark of a choice. */
const STEPS = {
  write: (bus, name) => bus.write(name),
  sleep: () => sleep(10),
  draw: (bus, name) => bus.write(Math.random() < 0.01 ? name.toUpperCase() : name),
  stamp: (bus, name) => bus.write(Date.now() > 0 ? name : ''),
  async expire(bus, name) {
    const until = Date.now() + 5000;
    await bus.write(name);
    if (Date.now() >= until) await bus.write('!');
  },
  subscribe: (bus) => bus.subscribe(() => void bus.write('m')),
  publish: (bus, name) => bus.publish(name),
  async fail(bus, name) {
    if ((await bus.write(name)).startsWith('b')) throw new Error('too late');
  },
  async poll(bus) {
    while ((await bus.write('')).startsWith('ba'));
  },
} satisfies Record<string, (bus: Client, name: string) => Promise<unknown>>;

const steps = fc.array(fc.constantFrom(...Object.values(STEPS)), { minLength: 2, maxLength: 3 });
const programs = fc.record({
  a: steps,
  b: steps,
  forbidden: fc.constantFrom('abab', 'baab', 'bAb', 'a!', 'never'),
  set: fc.record({
    loss: fc.constantFrom(0, 0, 1),
    slowCall: fc.constantFrom(0, 1),
    preemptions: fc.constantFrom(1, 2),
  }),
});

type Steps = readonly ((bus: Client, name: string) => Promise<unknown>)[];

const taskOf =
  (name: string, all: Steps) =>
  async ({ bus }: { bus: Client }) => {
    for (const step of all) await step(bus, name);
  };

const modelOf = (a: Steps, b: Steps) =>
  inEveryOrder({
    name: 'bus',
    world: () => ({ bus: new Bus() }),
    tasks: { a: taskOf('a', a), b: taskOf('b', b) },
  });

/** Counts the executions of surveys during the test. The search runs those itself. */
function countSurveys() {
  const surveys = { executions: 0 };
  const { releaseWaits } = WaitSurvey.prototype;
  const spy = vi.spyOn(WaitSurvey.prototype, 'releaseWaits');
  spy.mockImplementation(function (this: WaitSurvey, isUndecided, admits) {
    return releaseWaits.call(this, isUndecided, () => {
      const isAdmitted = admits();
      if (isAdmitted) surveys.executions++;
      return isAdmitted;
    });
  });
  onTestFinished(() => spy.mockRestore());
  return surveys;
}

test('random programs have the result of one worker', async () => {
  const surveys = countSurveys();
  let [all, filtered] = [0, 0];
  await fc.assert(
    fc.asyncProperty(programs, async ({ a, b, forbidden, set }) => {
      const program = spec(modelOf(a, b), {
        about: 'a random program',
        properties: [
          atEnd('it is allowed', ({ bus }) => !bus.order.includes(forbidden)),
          reachable('b overtakes', ({ bus }) => bus.order.startsWith('abb')),
          reachable('a fails', ({ a, bus }) => a.at === 'failed' && bus.order.length < 4),
        ],
      });
      // The limit leaves room for executions with waits, which follow the survey.
      const options = { set: { ...set, maxSteps: 8 }, limits: { states: 250 } };
      surveys.executions = 0;
      const result = await searchWith(3, program, options);
      all += result.states - surveys.executions;
      expect(comparable(result)).toEqual(comparable(await searchWith(0, program, options)));
      expect(result.threads?.obstacle).toBeUndefined();
      for (const count of result.threads?.expansions ?? []) filtered += count;
    }),
    { numRuns: 40, endOnFailure: true },
  );
  expect(filtered).toBeGreaterThan(all / 2);
});

describe.each(Object.entries({ tornLine, retriedPayment, silentListener }))('%s', (_, program) => {
  test.each([false, true])(
    'has the result of one worker on a network (fixed: %s)',
    async (isFixed) => {
      let instance = program(isFixed);
      const tasks = {
        server() {
          instance = program(isFixed);
          instance.server().listen(PORT);
          return {};
        },
        client: () => ({ request: instance.client(PORT) }),
      };
      let first: string | undefined;
      const nodes = specOf(tasks, () => {
        first ??= instance.outcome();
        return instance.outcome() === first;
      });
      const options = { set: { disconnect: 1 }, limits: { states: 40 } };
      const alone = await searchWith(0, nodes, options);
      expect(comparable(await searchWith(2, nodes, options))).toEqual(comparable(alone));
    },
  );
});

const WRITES = [STEPS.write, STEPS.write, STEPS.write, STEPS.write];
const ALL_ORDERS = { set: { preemptions: 8 } };

const writersWith = (holds: (order: string) => boolean, last: Steps = []) =>
  spec(modelOf([...WRITES, ...last], [...WRITES, ...last]), {
    about: 'two writers',
    properties: [atEnd('it is right', ({ bus }) => holds(bus.order))],
  });

test.each([
  [[1], undefined],
  [[1, 2], 'the loss of its child processes'],
])('if the children %j die, their schedules are still run', async (dying, obstacle) => {
  const orders = new Set<string>();
  const program = writersWith((order) => Boolean(orders.add(order)));
  const dies = (filter: number) => dying.includes(filter) && orders.size > 5;
  const result = await searchWith(2, program, { ...ALL_ORDERS, dies });
  // Eight writes, four of which are the first task's.
  expect(orders.size).toBe(70);
  expect(result.threads?.obstacle).toBe(obstacle);
  expect(comparable(result)).toEqual(comparable(await searchWith(0, program, ALL_ORDERS)));
});

test('a violation that only a child sees makes the search start over alone', async () => {
  const program = writersWith((order) => runningIn === 0 || order !== 'babababa');
  const result = await searchWith(2, program, ALL_ORDERS);
  expect(result.threads?.obstacle).toBe('results that differed between processes');
  expect(comparable(result)).toEqual(comparable(await searchWith(0, program, ALL_ORDERS)));
});

test.each(['abba', 'baab', 'bbab'])(
  'a call that each process makes once, after %s, is rejected',
  async (rare) => {
    const warned = new Set<number>();
    const warnOnce = async (bus: Client, name: string) => {
      if ((await bus.write(name)) !== rare || warned.has(runningIn)) return;
      warned.add(runningIn);
      await bus.write('!');
    };
    const all = [warnOnce, warnOnce, warnOnce];
    const program = spec(modelOf(all, all), { about: 'a warning', properties: [] });
    await expect(searchWith(0, program, ALL_ORDERS)).rejects.toThrow('a different course');
    warned.clear();
    await expect(searchWith(4, program, ALL_ORDERS)).rejects.toThrow('a different course');
  },
);

test('a fake that keeps its data in a file confines the search to one core', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'holds-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'data');
  const program = writersWith((order) => {
    if (order.startsWith('bab')) writeFileSync(file, order);
    return !order.startsWith('bab') || readFileSync(file, 'utf8') === order;
  });
  const result = await searchWith(2, program, ALL_ORDERS);
  expect(result.threads?.obstacle).toBe('a real file that all executions share');
  expect(comparable(result)).toEqual(comparable(await searchWith(0, program, ALL_ORDERS)));
});

test('generated keys end the children, which would save nothing', async () => {
  let next = 0;
  const world = () => ({ bus: Object.assign(new Bus(), { [`job${next++}`]: true }) });
  const tasks = { a: taskOf('a', WRITES), b: taskOf('b', WRITES), c: taskOf('c', WRITES) };
  const program = spec(inEveryOrder({ name: 'jobs', world, tasks }), { about: '', properties: [] });
  const { threads, states } = await searchWith(2, program, { limits: { states: 120 } });
  expect(threads?.obstacle).toBe('new fields, errors or files in most executions');
  expect(states).toBe(120);
});

test('serializable says why it uses one core', async () => {
  const program = spec(modelOf([STEPS.write], [STEPS.write]), {
    about: 'two writers',
    properties: [serializable()],
  });
  const { threads } = await searchWith(2, program);
  expect(threads).toEqual({ expansions: [], obstacle: expect.stringContaining('serializable') });
});

test('the library says why it uses one core', async () => {
  const program = writersWith(() => true);
  const { verdict, reexecution } = await check(program, { strategy: 'parallel' });
  expect(verdict).toBe('HOLDS');
  expect(reexecution?.caveats.at(-1)).toMatch(/^The search used one core, because/);
});
