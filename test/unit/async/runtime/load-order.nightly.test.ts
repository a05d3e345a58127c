// This file has its own process, so that the order in which it loads its modules decides which functions they save.
import './saved-early.ts';
import { promisify } from 'node:util';
import { expect, test, vi } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, spec } from '../../../../checker/index.ts';
import { Api, endsOf } from '../results.ts';
import { realRandomValues, realSetTimeout } from './saved-early.ts';

const saved = { now: Date.now, sleep: promisify(setTimeout) };

test('the first model may be created under fake timers', async () => {
  vi.useFakeTimers();
  const model = inEveryOrder({
    name: 'code',
    world: { api: new Api() },
    tasks: { run: async ({ api }) => Date.now() < Date.UTC(2030) && api.one() },
  });
  const properties = [invariant('no call', (state) => Object(state).api.calls === 0)];
  const first = spec(model, { about: 'some code', properties });
  vi.useRealTimers();
  expect((await check(first)).outcome).toBe('holds');
});

test('functions that a module saves after Holds is loaded are virtual', async () => {
  const run = async () => {
    const before = saved.now();
    await saved.sleep(2000);
    return saved.now() - before;
  };
  expect((await endsOf(run)).ends).toEqual(['done 2000']);
});

test.each<[string, () => unknown, RegExp]>([
  ['has real random numbers', async () => realRandomValues(new Uint8Array(2)), /real random/],
  ['has a real timer', () => new Promise((done) => realSetTimeout(done, 1)), /real Node.js timer/],
  ['imports a module', async () => (await import('./lazy.ts')).name, /uses import\(\)/],
])('code that %s is rejected with its name and location', async (_, run, message) => {
  const error = await endsOf(run).catch(String);
  expect(error).toMatch(message);
  expect(error).toMatch(/ at test\/.*load-order.nightly.test.ts:\d+/);
});

test('import() works once the module is loaded', async () => {
  await import('./lazy.ts');
  const run = async () => (await import('./lazy.ts')).name;
  expect((await endsOf(run)).ends).toEqual(['done "lazy"']);
});
