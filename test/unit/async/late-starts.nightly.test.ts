/** What the budget `lateStart` leaves out, and how it is set, in both executors. `broken.test.ts` has the bugs that it finds. */

import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import {
  anyStep,
  atMostOverall,
  eventually,
  FakeRedis,
  inEveryOrder,
  integer,
  invariant,
  type Spec,
  serializable,
  spec,
  weak,
} from '../../../checker/index.ts';
import { LIMITS } from '../../../checker/language/spec/async-limits.ts';
import { checkCommand, run } from '../commands/cli/fake-io.ts';
import {
  NO_BUG,
  oncePerDay,
  Store,
  sleep,
  specOfTasks,
  type Task,
  type Tasks,
  ticking,
} from './programs.ts';
import { expectCounts, RESTART, type Row } from './rows.ts';

const about = 'requests that begin later';
const LIMIT = LIMITS.lateTimers.caveat;

const EXECUTORS = [
  ['snapshotted fakes', false],
  ['live fakes', true],
] as const;

const specsWith =
  (isLive: boolean) =>
  (tasks: Tasks, fields: Record<string, object> = {}): Spec =>
    specOfTasks(isLive, tasks, { faults: { slowCall: 0 }, ...fields });

describe.each(EXECUTORS)('the limit of five timers, with %s', (_, isLive) => {
  const specOf = specsWith(isLive);

  test('a pass says that it met this limit, which prunes nothing', async () => {
    const options = ['--set', 'lateStart=1,preemptions=9', '--details'];
    expect((await checkCommand(specOf(ticking(206)), ...options)).text).toContain(LIMIT);
    const { out } = await checkCommand(specOf(ticking(206)), ...options, '--format', 'json');
    expect(JSON.parse(out)).toMatchObject({
      outcome: 'holds',
      caveats: expect.arrayContaining([LIMIT, LIMITS.passedTimers.caveat]),
      limits: [{ cut: 0 }, { cut: 0 }],
    });
  });

  test('a pass with exactly five timers does not', async () => {
    const tasks: Tasks = {
      async ann() {
        for (let count = 0; count < 5; count++) await sleep(100);
      },
      bob: ({ store }) => store.get('bug'),
    };
    const { text } = await checkCommand(specOf(tasks), '--set', 'lateStart=1');
    expect(text).toMatch(/faults up to 1 late start .* HOLDS/);
    expect(text).not.toMatch(/Built-in limits/);
  });
});

describe.each(EXECUTORS)('the executions, with %s', (_, isLive) => {
  const specOf = specsWith(isLive);

  test('the longest late start ends with the first month that ends more than 30 days later', async () => {
    const dates = new Set<string>();
    const ann: Task = ({ store }) =>
      store.get('key').then(() => store.set('date', new Date().toISOString()));
    const note = (state: unknown) =>
      dates.add(String((state as { store: Store }).store.values['date'])).size > 0;
    await check(specOf({ ann }, { properties: [invariant('noted', note)] }));
    expect(
      [...dates]
        .filter((date) => date.startsWith('2030'))
        .sort()
        .at(-1),
    ).toBe('2030-01-31T23:59:59.999Z');
  });
});

/** It stores the bug if time passes before each of its two requests. */
const bothLate: Tasks = {
  server({ store }) {
    let [last, gaps] = [Date.now(), 0];
    async function visit() {
      if (Date.now() > last) gaps++;
      last = Date.now();
      await store.set('bug', gaps === 2);
    }
    return { ann: visit, bob: visit };
  },
};

describe.each(EXECUTORS)('the setting, with %s', (_, isLive) => {
  const specOf = specsWith(isLive);

  test('it is 1 by default, and a pass without it lists it', async () => {
    const plain = specOf({ ann: oncePerDay, bob: oncePerDay });
    expect((await check(plain)).counterexample?.text).toMatch(
      /1 day 1 ms pass before (ann|bob) begins/,
    );
    const { text } = await checkCommand(plain, '--set=lateStart=0');
    expect(text).toMatch(/Not checked: [^.]*, late starts/);
    const json = JSON.parse(
      (await checkCommand(plain, '--set=lateStart=0', '--format', 'json')).out,
    );
    expect(json.untriedFaults).toContain('lateStart');
    expect(json.parameters).toHaveProperty('lateStart', 0);
  });

  test('faults, a scope and a variant can set it', async () => {
    const [tasks, early, late] = [ticking(1), { lateStart: 0 }, { lateStart: 1 }];
    expect((await check(specOf(tasks, { faults: early }))).verdict).toBe('HOLDS');
    expect((await check(specOf(tasks, { faults: late }))).verdict).toBe('VIOLATED');
    expect(
      (await check(specOf(tasks, { faults: early, scopes: { early: {}, late } }))).verdict,
    ).toBe('VIOLATED');
    const variants = { later: { set: late, violates: NO_BUG } };
    const { text } = await checkCommand(
      specOf(tasks, { faults: early, variants }),
      '--variant',
      'later',
    );
    expect(text).toContain('This variant sets lateStart to 1 instead of 0.');
  });

  test('its trace replays, and --all reports its removal as a weaker guarantee', async () => {
    const variants = { later: { set: { lateStart: 2 }, violates: NO_BUG } };
    const set = (lateStart = 0) => ({
      variants,
      scopes: { only: { preemptions: 9, lateStart } },
    });
    const before = [specOf(bothLate, set(1))];
    const { files, code } = await run(['check', '--all', '--update'], before);
    expect(code).toBe(0);
    const replay = await run(['replay', 'counterexamples/store/later.json'], before, { files });
    expect(replay.out).toContain('confirmed');
    const after = await run(['check', '--all'], [specOf(bothLate, set())], { files });
    expect(after.out).toContain('lateStart went from 1 to 0');
  });
});

describe.each(EXECUTORS)('other uses, with %s', (_, isLive) => {
  const specOf = specsWith(isLive);

  test('a parameter of that name keeps its meaning, and gets no advice', async () => {
    const own = specOf(ticking(1), { parameters: { lateStart: integer(3, { from: 0, to: 5 }) } });
    const { text, code } = await checkCommand(own, '--set', 'lateStart=2');
    expect(text).toMatch(/parameters lateStart = 2 .*faults none/);
    expect(text).not.toMatch(/late start|lateStart=1|lateStart: 1/);
    expect(code).toBe(0);
    const { counterexample } = await check(
      specOf(ticking(0), { parameters: { lateStart: integer(3, { from: 0, to: 5 }) } }),
    );
    expect(counterexample?.trace).not.toHaveProperty('shadowedFaults');
  });

  test.skipIf(isLive)('so does a bound', async () => {
    const own = specOf(ticking(1), { bounds: { lateStart: atMostOverall(3, () => 0) } });
    expect(await checkCommand(own)).toMatchObject({
      code: 0,
      text: expect.not.stringContaining('late start'),
    });
  });

  test.runIf(isLive)('serializable rejects it, and neither lists it nor warns', async () => {
    const serial = specOf(ticking(99), { properties: [serializable()] });
    expect((await checkCommand(serial)).text).not.toContain('late start');
    await expect(check(serial, { set: { lateStart: 1 } })).rejects.toThrow(
      'serializable does not work with the fault lateStart',
    );
  });

  test('a trace ends with the calls that are still pending', async () => {
    const ann: Task = async ({ store }) => {
      await store.set('bug', true);
      await store.set('bug', false);
    };
    const bob: Task = ({ store }) => store.get('bug');
    const { counterexample } = await check(specOf({ ann, bob }));
    expect(counterexample?.text.split('\n').filter((line) => line.includes('…'))).toEqual([
      "   …  ann  store.set('bug', false) was called, but has not taken effect",
    ]);
  });
});

test('an interval that a request stops leaves liveness decided', async () => {
  const model = inEveryOrder({
    name: 'member',
    world: { store: new Store() },
    tasks: {
      member({ store }) {
        const heartbeat = setInterval(() => store.get('ping'), 5000);
        return {
          async stop() {
            clearInterval(heartbeat);
            await store.set('hasLeft', true);
          },
        };
      },
    },
  });
  const leaving = spec(model, {
    about,
    scopes: { late: { slowCall: 0, preemptions: 6 } },
    properties: [
      eventually('the member leaves', ({ store }) => store.values['hasLeft'] === true, {
        fairness: weak(anyStep),
      }),
    ],
  });
  const { verdict, diagnostics } = await check(leaving);
  expect(verdict).toBe('HOLDS');
  expect(diagnostics.map(({ code }) => code)).not.toContain('task-cut-off');
  // With fewer preemptions, the reason names that bound as users know it.
  const { properties } = await check(leaving, { set: { preemptions: 0 } });
  expect(properties[0]?.reason).toContain('a bound (preemptions) prunes');
});

test('a request can begin partway through the lifetime of a key in FakeRedis', async () => {
  const model = inEveryOrder({
    name: 'cart',
    world: { redis: new FakeRedis() },
    tasks: {
      async shop({ redis }) {
        await redis.set('cart', 'book', 'EX', 600);
        await redis.set('reservation', 'book', 'EX', 600);
        return {
          browse: () => redis.expire('cart', 600),
          pay: async () => String(await redis.mget('cart', 'reservation')),
        };
      },
    },
  });
  const cart = spec(model, {
    about,
    faults: { lateStart: 2, slowCall: 0 },
    properties: [invariant('a cart is reserved', ({ shop }) => shop.pay?.result !== 'book,')],
  });
  expect((await check(cart)).counterexample?.text).toContain(
    '5 min pass before shop.browse and shop.pay begin',
  );
});

describe('broken programs with long searches', () => {
  const FAST = { slowCall: 0 };

  const sleeper: Task = (world) => sleep(100).then(() => oncePerDay(world));

  const repeated: Task = (world) =>
    Promise.resolve(oncePerDay(world)).then(() => world.store.get('last'));

  const shop: Task = async ({ store }) => {
    await store.set('cart', Date.now() + 600_000);
    await store.set('reservation', Date.now() + 600_000);
    const isValid = async (key: string) => Number(await store.get(key)) > Date.now();
    return {
      browse: async () => (await isValid('cart')) && store.set('cart', Date.now() + 600_000),
      pay: async () => store.set('bug', (await isValid('cart')) && !(await isValid('reservation'))),
    };
  };

  test.each<Row>([
    ['a task that sleeps first begins days later', [74, 153], { ann: sleeper, bob: sleeper }, FAST],
    ['so does a duplicate', [179, 255], { repeated }, { ...FAST, duplication: 1 }],
    ['so does a restart', [125, 194], { repeated }, { ...FAST, ...RESTART }],
    [
      'a request extends a lifetime, and another comes late too',
      [2606, 325],
      { shop },
      { ...FAST, lateStart: 2 },
    ],
  ])('%s', expectCounts);
});
