import { AsyncLocalStorage } from 'node:async_hooks';
import {
  setInterval as every,
  scheduler,
  setTimeout as sleep,
  setImmediate as soon,
} from 'node:timers/promises';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, spec } from '../../../../checker/index.ts';
import { Api, type Client, endsOf } from '../results.ts';

type Task = (log: (entry: unknown) => void, api: Client) => unknown;

/** What a task can have logged after a virtual minute, in any execution. */
async function logsOf(task: Task, set = {}): Promise<readonly string[]> {
  const { ends } = await endsOf(async ({ api }) => {
    const entries: unknown[] = [];
    await task((entry) => void entries.push(entry), api);
    await sleep(60_000);
    return entries.join(' ');
  }, set);
  return ends.map((end) => end.replace(/^done "(.*)"$/, '$1'));
}

const tenant = new AsyncLocalStorage<string>();

const TASKS: Readonly<Record<string, readonly [Task, ...logs: string[]]>> = {
  'timers with the same delay keep their order': [
    (log) => [10, 10.5, 1, 0].map((wait) => setTimeout(log, wait, wait)),
    '1 0 10 10.5',
  ],
  'the shortest timer races with an immediate': [
    (log) => [setTimeout(log, 1, 'timer'), setImmediate(log, 'immediate')],
    'immediate timer',
    'timer immediate',
  ],
  'after a response, an immediate comes before a timer': [
    (log, api) => api.one().then(() => [setTimeout(log, 0, 'timer'), setImmediate(log, 'now')]),
    'now timer',
  ],
  'a delay that overflows is 1 ms': [
    (log) => [setTimeout(log, 5, 'short'), setTimeout(log, 2 ** 31, 'long')],
    'long short',
  ],
  'refresh() restarts a timer that has fired, but not one that was closed': [
    async (log) => {
      const timers = [setTimeout(log, 10, 'fired'), setTimeout(log, 10, 'closed').close()];
      await sleep(50);
      for (const timer of timers) timer.refresh();
    },
    'fired fired',
  ],
  'refresh() puts a timer behind the others with its delay': [
    async (log) => {
      const [first] = ['refreshed', 'other'].map((name) => setTimeout(log, 20, name));
      await sleep(5);
      first?.refresh();
    },
    'other refreshed',
  ],
  'a timer can be cleared by its number, which is never 0': [
    (log) => {
      setTimeout(log, 10, 'kept');
      clearTimeout(0);
      clearTimeout(Number(setTimeout(log, 10, 'cleared')));
    },
    'kept',
  ],
  'a signal aborts a sleep': [
    (log) => {
      const start = Date.now();
      return sleep(500, 0, { signal: AbortSignal.timeout(100) }).catch(({ name, cause }) =>
        log([name, cause.name, Date.now() - start]),
      );
    },
    'AbortError,TimeoutError,100',
  ],
  'setInterval and scheduler of timers/promises take virtual time': [
    async (log) => {
      const start = Date.now();
      await scheduler.wait(50);
      await scheduler.yield();
      let count = 0;
      for await (const _ of every(100)) if (++count === 2) break;
      log(Date.now() - start);
    },
    '250',
  ],
  'a timer keeps its async context': [
    (log) => tenant.run('acme', () => setTimeout(() => log(tenant.getStore()), 10)),
    'acme',
  ],
  'all clocks agree': [
    async (log) => {
      const [pair, nanoseconds] = [process.hrtime(), process.hrtime.bigint()];
      performance.mark('before');
      await sleep(2500);
      log(performance.measure('sleep', 'before').duration);
      log(new Intl.DateTimeFormat('en', { year: 'numeric', timeZone: 'UTC' }).format());
      log(process.hrtime(pair));
      log(process.hrtime.bigint() - nanoseconds);
      log(performance.timeOrigin + performance.now() - Date.now());
    },
    '2500 2030 2,500000000 2500000000 0',
  ],
  'busy waiting moves the clock': [
    (log) => {
      const until = Date.now() + 5;
      while (Date.now() < until);
      log('done');
    },
    'done',
  ],
  'a process has its own listeners': [
    (log) => {
      process.on('SIGUSR2', () => log(process.listenerCount('SIGUSR2')));
      process.emit('SIGUSR2');
    },
    '1',
  ],
  'a listener keeps the process alive after an exception': [
    (log) => {
      process.on('uncaughtException', ({ message }) => log(message));
      const fail = (message: string) => () => {
        throw new Error(message);
      };
      process.nextTick(fail('tick'));
      queueMicrotask(fail('microtask'));
      setTimeout(fail('timer'), 5);
      void sleep(10).then(fail('rejection'));
    },
    'tick microtask timer rejection',
  ],
};

test.each(Object.entries(TASKS))('%s', async (_, [task, ...logs]) => {
  expect(await logsOf(task)).toEqual(logs);
});

const outcomeOf = async (runs: Readonly<Record<string, (world: { api: Client }) => unknown>>) => {
  const model = inEveryOrder({ name: 'tasks', world: { api: new Api() }, tasks: runs });
  const tasks = spec(model, {
    about: 'some tasks',
    // A timer without a ref does fire while its task waits for a slow call.
    faults: { slowCall: 0 },
    properties: [invariant('one call', ({ api }) => api.calls < 2)],
  });
  return (await check(tasks)).outcome;
};

test('a timer without a ref fires in a server, but not after the end of a task', async () => {
  const task = ({ api }: { api: Client }) => {
    setTimeout(() => void api.one(), 100).unref();
    return api.one();
  };
  expect(await outcomeOf({ task })).toBe('holds');
  expect(await outcomeOf({ server: (world) => ({ ann: () => task(world) }) })).toBe('violated');
});

test('two processes have different ids', async () => {
  const ids = new Set<number>();
  const task = async () => void ids.add(process.pid);
  await outcomeOf({ a: task, b: task });
  expect(ids.size).toBe(2);
});

let current = '';
test('a variable that two tasks share is rejected', async () => {
  const handle =
    (user: string) =>
    async ({ api }: { api: Client }) => {
      current = user;
      await api.two();
      const seen = current;
      await api.two();
      return seen;
    };
  await expect(outcomeOf({ ann: handle('ann'), bob: handle('bob') })).rejects.toThrow(
    /when another task ran in between/,
  );
});

test('a result is not mistaken for a server, nor a server for a result', async () => {
  class Server {
    async ann() {}
  }
  await expect(outcomeOf({ server: () => new Server() })).rejects.toThrow(/instance of Server/);
  const acquire = async ({ api }: { api: Client }) =>
    (await Promise.race([api.one(), api.two()])) === 1 ? { release: () => api.two() } : undefined;
  await expect(outcomeOf({ acquire })).rejects.toThrow(/functions in some executions/);
});

test('a pass warns of a fifth Math.random in one step with its line, but not of random ids', async () => {
  const warningsOf = async (run: () => Promise<unknown>) => {
    const model = inEveryOrder({ name: 'random', world: {}, tasks: { run } });
    const { diagnostics } = await check(
      spec(model, {
        about: 'a draw',
        properties: [invariant('never fails', ({ run }) => run.at !== 'failed')],
      }),
    );
    return diagnostics.filter(({ code }) => code === 'random-not-explored');
  };
  const draw = (length: number) => async () => Array.from({ length }, () => Math.random() < 0.1);
  expect(await warningsOf(draw(4))).toEqual([]);
  expect(await warningsOf(draw(5))).toMatchObject([
    { subject: 'Math.random', file: expect.stringContaining('node-behaviour') },
  ]);
  expect(await warningsOf(async () => crypto.randomUUID())).toEqual([]);
});

test('node:timers/promises rejects the arguments that Node.js rejects', async () => {
  const delays = ['1', null, 1n, new Date(1), undefined, Number.NaN, -1];
  const signals = [null, {}, 'abort', { aborted: true }, undefined].map((signal) => ({ signal }));
  const options = [null, 1, [], () => {}, undefined, { ref: 1 }, { ref: null }, ...signals];
  const call = (start: (...args: never[]) => unknown, ...args: readonly unknown[]) =>
    Reflect.apply(start, scheduler, args);
  const first = async (...args: readonly unknown[]) => {
    for await (const _ of call(every, ...args)) return;
  };
  const attempts = () => [
    ...delays.flatMap((delay) => [call(sleep, delay), call(scheduler.wait, delay), first(delay)]),
    ...options.flatMap((one) => [call(sleep, 1, 0, one), call(soon, 0, one), first(1, 0, one)]),
  ];
  const outcome = (attempt: Promise<unknown>) =>
    attempt.then(
      () => 'ok',
      ({ code, message }) => `${code}:${/\w+(?=")/.exec(message)}`,
    );
  const real = (await Promise.all(attempts().map(outcome))).join(' ');
  expect(real).toContain('ERR_INVALID_ARG_TYPE');
  expect(
    await logsOf(async (log) => log((await Promise.all(attempts().map(outcome))).join(' ')), {
      preemptions: 0,
    }),
  ).toEqual([real]);
});
