import { EventEmitter, once } from 'node:events';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { type Client, endsOf } from './results.ts';

type Run = (world: { api: Client }) => unknown;

const endsAre = async (run: Run, ends: readonly string[], set = {}) =>
  expect((await endsOf(run, set)).ends).toEqual(ends);

test('streams, emitters, async iterators and process.nextTick work', async () => {
  const run: Run = async ({ api }) => {
    const parts: unknown[] = [];
    for await (const part of Readable.from([await api.one(), 'b'])) parts.push(part);
    const emitter = new EventEmitter();
    process.nextTick(() => emitter.emit('ready', 'c'));
    parts.push(...(await once(emitter, 'ready')));
    async function* numbers() {
      yield await api.two();
      yield 3;
    }
    for await (const number of numbers()) parts.push(number);
    return parts;
  };
  await endsAre(run, ['done [1,"b","c",2,3]']);
});

test('time passes only by timers', async () => {
  const run: Run = async () => {
    const before = Date.now();
    await sleep(500);
    await new Promise((then) => setTimeout(then, 1500));
    const ids = [crypto.randomUUID().length, crypto.getRandomValues(new Uint8Array(2)).length];
    return [Date.now() - before, new Date().getFullYear(), Math.random() < 1, ...ids];
  };
  await endsAre(run, ['done [2000,2030,true,36,2]']);
});

test('an error that nothing catches ends the process', async () => {
  const run: Run = async ({ api }) => {
    void api.one().then(() => {
      throw new Error('nobody looks');
    });
    await api.two();
    await api.two();
    return 'ok';
  };
  // Its answer may arrive last.
  await endsAre(run, ['done "ok"', 'failed "nobody looks"']);
});

test('responses arrive in any order, and a bound that hides one is reported', async () => {
  const order: Run = async ({ api }) => {
    const seen: number[] = [];
    await Promise.all([1, 2, 3].map((which) => api.two().then(() => seen.push(which))));
    return seen.join('');
  };
  const all = ['123', '132', '213', '231', '312', '321'].map((one) => `done "${one}"`);
  const { ends, only } = await endsOf(order, { preemptions: 9 });
  expect({ ends, only }).toEqual({ ends: all, only: [] });
  const few = await endsOf(order, { preemptions: 1 });
  expect(few.ends.length).toBeLessThan(6);
  expect(few.only).toEqual(['every interleaving with up to 1 preemption per process']);
});

test('code that polls for ever is followed for a while', async () => {
  const run: Run = async ({ api }) => {
    while ((await api.two()) !== 3) await sleep(100);
  };
  expect(await endsOf(run)).toEqual({
    ends: [],
    only: ['the first 50 responses and timers of each task'],
  });
});
