// Rules of the event loop and of clocks that both executors must follow.
import { EventEmitter } from 'node:events';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { FakeRedis, inEveryOrder, invariant, spec } from '../../../../checker/index.ts';
import { run } from '../../commands/cli/fake-io.ts';
import { sleep } from '../fakes/outcomes.ts';

type Cache = Pick<FakeRedis, 'get' | 'set' | 'incr'>;
type Code = (world: { cache: Cache }) => unknown;

const FORMS = ['snapshotted', 'live'];

/** A built-in fake cannot be live itself. */
function liveCache(): Cache & Pick<FakeRedis, 'texts'> {
  const redis = new FakeRedis();
  return {
    get: redis.get.bind(redis),
    set: redis.set.bind(redis),
    incr: redis.incr.bind(redis),
    get texts() {
      return redis.texts;
    },
  };
}

/** The counterexample in which the key `n` reaches 2, or the outcome if there is none. */
async function resultOf(form: string, { a, b = () => {} }: { a: Code; b?: Code }, set = {}) {
  const definition = { name: form, tasks: { a, b } };
  const world = () => ({ cache: liveCache() });
  const isLow = ({ cache }: { cache: Pick<FakeRedis, 'texts'> }) => cache.texts['n'] !== '2';
  const { outcome, counterexample } = await check(
    form === 'live'
      ? spec(inEveryOrder({ ...definition, world }), {
          about: form,
          properties: [invariant('low', isLow)],
        })
      : spec(inEveryOrder({ ...definition, world: { cache: new FakeRedis() } }), {
          about: form,
          properties: [invariant('low', isLow)],
        }),
    // The tests expect exact readings of the clock.
    { set: { lateStart: 0, ...set } },
  );
  return counterexample?.text.replaceAll(/\s+/g, ' ') ?? outcome;
}

/** The results that some code can have. */
async function valuesOf(form: string, code: (cache: Cache) => Promise<unknown>, set = {}) {
  const values = new Set<unknown>();
  const a: Code = async ({ cache }) =>
    void values.add(await code(cache).catch((error) => error.code));
  expect(await resultOf(form, { a }, set)).toBe('holds');
  return [...values].sort();
}

describe.each(FORMS)('timers with %s fakes', (form) => {
  test('AbortSignal.timeout rejects the delays that Node.js rejects', async () => {
    for (const delay of [-1, 0, 1.5, NaN, 2 ** 32, JSON.parse('"5"')]) {
      const code = () => sleep(0).then(() => AbortSignal.timeout(delay).aborted);
      expect(await valuesOf(form, code)).toEqual([await code().catch((error) => error.code)]);
    }
  });

  test('in a timer, ticks precede promise callbacks', async () => {
    const hearsReady = () =>
      new Promise((resolve) => {
        setTimeout(async () => {
          const job = new EventEmitter();
          process.nextTick(() => resolve(job.emit('ready')));
          await null;
          job.on('ready', () => {});
        }, 10);
      });
    expect(await valuesOf(form, hearsReady)).toEqual([await hearsReady()]);
  });

  test('an interval counts from the start of its callback', async () => {
    const period = () =>
      new Promise((resolve) => {
        let last: number | undefined;
        const heartbeat = setInterval(() => {
          if (last !== undefined) {
            clearInterval(heartbeat);
            return resolve(Date.now() - last);
          }
          for (last = Date.now(); Date.now() < last + 80; );
        }, 100);
      });
    expect(await valuesOf(form, period)).toEqual([100]);
  });

  test('the documented limits: no timer is early, a key expires on time, and SET takes an object', async () => {
    const code = async (cache: Cache) => {
      const start = Date.now();
      await cache.set('lock', 'old', { NX: true, PX: 20 });
      await sleep(20);
      return `${Date.now() - start} ${await cache.get('lock')}`;
    };
    expect(await valuesOf(form, code, { slowCall: 0 })).toEqual(['20 null']);
  });
});

describe.each(FORMS)('clocks with %s fakes', (form) => {
  const stampWith =
    (now: () => number): Code =>
    async ({ cache }) => {
      if (Number(await cache.get('stamp')) > now()) await cache.set('n', 2);
      await cache.set('stamp', now());
      await sleep(5000);
      await cache.get('stamp');
    };

  test.each<readonly [string, () => number, RegExp]>([
    ['performance.now', () => performance.now(), /Violated/],
    ['process.uptime', () => process.uptime(), /Violated/],
    ['timeOrigin + now', () => performance.timeOrigin + performance.now(), /^holds$/],
  ])('stamps from %s in two processes, and after a restart', async (_, now, expected) => {
    const a = stampWith(now);
    expect(await resultOf(form, { a, b: a })).toMatch(expected);
    expect(await resultOf(form, { a }, { crash: 1, restart: 1 })).toMatch(expected);
  });

  test('a later start counts from itself', async () => {
    const code = async () => {
      await sleep(5000);
      const uptime = Math.floor(process.uptime());
      await sleep(10);
      return uptime;
    };
    expect(await valuesOf(form, code, { crash: 1, restart: 1 })).toEqual([5, 86_406]);
  });
});

describe('two replies of a FakeRedis', () => {
  const form = 'snapshotted';
  const server =
    (hasGap: boolean): Code =>
    ({ cache }) => {
      let hasStarted = false;
      async function pay() {
        if ((await cache.get('paid')) || hasStarted) return;
        if (hasGap) await null;
        hasStarted = true;
        await cache.incr('n');
      }
      return { first: pay, second: pay };
    };

  test('interleave at an await without I/O, and their requests keep their names', async () => {
    expect(await resultOf(form, { a: server(true) })).toMatch(
      /one tick(?=.*first: cache.incr)(?=.*second: cache.incr)/,
    );
    expect(await resultOf(form, { a: server(false) })).toBe('holds');
  });

  test('cost a preemption, and see the effects in order', async () => {
    const code = async (cache: Cache) => {
      let total = 0;
      const add = async (amount: number) => {
        total += await amount;
      };
      await Promise.all([cache.incr('k').then(add), cache.incr('k').then(add)]);
      return total;
    };
    expect(await valuesOf(form, code, { preemptions: 0 })).toEqual([3]);
    expect(await valuesOf(form, code, { preemptions: 1 })).toEqual([2, 3]);
  });
});

test('a trace in which all processes have the uptime of version 1.3 replays', async () => {
  const a: Code = ({ cache }) => cache.set('stamp', performance.now());
  const model = inEveryOrder({
    name: 'stamps',
    world: { cache: new FakeRedis() },
    tasks: { a, b: () => {} },
  });
  const specs = [
    spec(model, {
      about: 'a stamp',
      properties: [invariant('empty', ({ cache }) => !cache.texts['stamp'])],
    }),
  ];
  const { files } = await run(['check', 'stamps'], specs);
  const path = 'counterexamples/stamps/empty.json';
  const replayWith = (uptime: string) => {
    const text = files.get(path)?.replaceAll('86401000', uptime) ?? '';
    return run(['replay', path], specs, { files: new Map([[path, text]]) });
  };
  expect(await replayWith('1000')).toMatchObject({ code: 0 });
  expect(await replayWith('7')).toMatchObject({ code: 1 });
});
