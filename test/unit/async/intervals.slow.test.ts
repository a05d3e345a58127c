/** An interval neither hides the lifetimes behind it, nor keeps a search going without a word. */

import { describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import { checkCommand } from '../commands/cli/fake-io.ts';
import { sleep, specOfTasks, storeNever, type Task, type Tasks, ticking } from './programs.ts';
import { expectCounts, PUNCTUAL, type Row } from './rows.ts';

const DAY = 86_400_000;
const FAST = { slowCall: 0, preemptions: 0 };

/** A server that forgets a key after a lifetime, in a sweep that runs every minute. */
const sweeping = (lifetime: number): Tasks => ({
  server({ store }) {
    let paidAt: number | undefined;
    setInterval(() => {
      if (paidAt !== undefined && Date.now() - paidAt > lifetime) paidAt = undefined;
    }, 60_000).unref();
    const pay = async () => {
      if (paidAt !== undefined) return;
      paidAt = Date.now();
      await store.add('charge');
    };
    return { first: pay, retry: pay };
  },
});

const isChargedTwice = (log: readonly unknown[]) => log.length > 1;

/** A server with one request, and an interval without a ref. */
const inBackground = (work: (round: number, ...world: Parameters<Task>) => unknown): Tasks => ({
  server(world) {
    let round = 0;
    setInterval(() => work(++round, world), 1000).unref();
    return { ann: () => world.store.add('work') };
  },
});

const outlastsTimeout: Task = async ({ store }) => {
  setInterval(() => {}, 1000).unref();
  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
  }, 600_000);
  await store.add('work');
  clearTimeout(timer);
  await store.set('bug', isLate);
};

/** Ann stops renewing her lease while she is still working. It is stored as text, so only bisection shows its end. */
const hiddenLease: Tasks = {
  async ann({ store }) {
    const renew = () => store.set('until', new Date(Date.now() + 30_000).toISOString());
    let beats = 0;
    const beat = setInterval(() => beats++ < 7 && renew(), 10_000);
    await Promise.all([renew(), sleep(115_000)]);
    clearInterval(beat);
    await store.add('done');
  },
  async bob({ store }) {
    const hasExpired = Date.parse(String(await store.get('until'))) < Date.now();
    if (hasExpired && !(await store.has('done'))) await store.add('bug');
  },
};

/** It gives up after ten polls. */
const impatient: Tasks = {
  async ann({ store }) {
    for (let polls = 0; polls < 10; polls++)
      if (await sleep(100).then(() => store.has('ready'))) return;
    await store.add('gave up');
  },
  bob: ({ store }) => store.add('ready'),
};

test.each<Row>([
  ['a request comes after the last timer that it can pass', [14, 30], ticking(205), FAST],
  ['a lease in no recognisable form ends after ten heartbeats', [32, 244], hiddenLease, FAST],
  ['a task begins after the last timer', [12, 38], impatient, FAST, (log) => log.length > 1],
  ['a late start passes a day of quiet rounds', [63, 175], sweeping(DAY), FAST, isChargedTwice],
  ['a slow call passes quiet rounds', [101, 5], { outlastsTimeout }, { lateStart: 0 }],
  [
    'an interval makes its first call in a late round',
    [44, 1],
    inBackground((round, { store }) => round === 40 && store.add('bug')),
    PUNCTUAL,
  ],
  [
    'an interval makes a call only by chance',
    [11, 3],
    inBackground((_, { store }) => Math.random() < 0.000_01 && store.add('bug')),
    PUNCTUAL,
  ],
])('%s', expectCounts);

describe.each([false, true])('with live fakes: %s', (isLive) => {
  const checkOf = (tasks: Tasks, faults: object) => check(specOfTasks(isLive, tasks, { faults }));

  test('a late start ends after a stored expiry, with each timer on time and within maxSteps', async () => {
    const seen = new Set<number>();
    const server: Task = async ({ store }) => {
      const start = Date.now();
      let rounds = 0;
      const beat = setInterval(
        () => store.set('bug', Date.now() - start !== ++rounds * 1000),
        1000,
      );
      await store.set('until', start + 60_500);
      const stop = async () => {
        clearInterval(beat);
        await store.set('at', Date.now() - start);
      };
      return { stop };
    };
    const properties = [
      storeNever(({ values }) => seen.add(Number(values['at'])) && values['bug']),
    ];
    const subject = specOfTasks(isLive, { server }, { properties, faults: { slowCall: 0 } });
    const { outcome, diagnostics } = await check(subject, { set: { preemptions: 0 } });
    expect(outcome).toBe('holds');
    expect(diagnostics.map(({ code }) => code)).not.toContain('task-cut-off');
    expect(seen).toContain(60_501);
  });

  test('a quiet interval keeps no execution alive, and the pass says so', async () => {
    const { text } = await checkCommand(specOfTasks(isLive, sweeping(DAY), { faults: PUNCTUAL }));
    expect(text).toMatch(/Built-in limits left out some rounds of intervals .* HOLDS/);
  });

  test('no wait skips the rounds of an interval that makes calls', async () => {
    const server: Task = ({ store }) => {
      let [last, rounds] = [Date.now(), 0];
      const beat = setInterval(() => {
        if (Date.now() - last !== 1000) void store.add('bug');
        last = Date.now();
        if (++rounds === 3) void store.add('beat');
      }, 1000).unref();
      return { stop: () => store.get('key').then(() => clearInterval(beat)) };
    };
    const { counterexample } = await checkOf({ server }, { slowCall: 0 });
    expect(counterexample?.text).toBeUndefined();
  });

  test('work after a day is cut off, and the warning has the line of the interval', async () => {
    const server: Task = ({ store }) => {
      const start = Date.now();
      setInterval(() => Date.now() - start > DAY && store.add('report'), 1000).unref();
      return { ann: () => store.add('work') };
    };
    const { verdict, diagnostics } = await checkOf({ server, bob: () => sleep(DAY) }, PUNCTUAL);
    expect(verdict).toBe('UNTESTED');
    expect(diagnostics[0]?.seen).toMatch(/^A 1000 ms interval at \S+intervals.slow.test.ts:\d+ /);
  });

  test('an unfinished search names an interval, and no field of the scheduler', async () => {
    const server: Task = ({ store }) => {
      setInterval(() => {}, 1000);
      return { ann: () => store.add('work'), bob: () => store.add('work') };
    };
    const limit = `--max-states=${isLive ? 2 : 600}`;
    const { text } = await checkCommand(specOfTasks(isLive, { server }), limit);
    expect(text).toMatch(/A 1000 ms interval at \S+intervals.slow.test.ts:\d+ .* INCONCLUSIVE/);
    expect(text).not.toContain('~.');
  });
});

test('with live fakes, a finished server whose interval has work after a day is no pass', async () => {
  const tasks = inBackground((_, { store }) => new Date().getUTCDate() > 1 && store.add('report'));
  const { verdict } = await check(specOfTasks(true, tasks, { faults: PUNCTUAL }));
  expect(verdict).toBe('UNTESTED');
});

test('with live fakes, a saved schedule may name each round', async () => {
  const tasks = inBackground((round, { store }) => round === 3 && store.add('bug'));
  const rounds = ['server:timer', 'server:timer', 'server:timer'];
  const schedule = ['server', 'server.ann', 'server.ann', ...rounds, 'server'];
  const { counterexample } = await check(specOfTasks(true, tasks), { schedule });
  expect(counterexample?.trace.schedule).toEqual(schedule);
});
