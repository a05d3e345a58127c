import { setTimeout as sleep } from 'node:timers/promises';
import { List, Set as Tags } from 'immutable';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { inEveryOrder, invariant, spec } from '../../../../checker/index.ts';

/** The results and error messages of a task that passes a value to a method. The fake keeps the last value, as a recording fake does. */
async function endsOf<Value>(value: () => Value, method: (value: Value, last?: Value) => unknown) {
  class Api {
    last: Value[] = [];
    async send(given: Value) {
      return method(given, this.last.splice(0, 1, given)[0]);
    }
  }
  const ends = new Set<unknown>();
  const model = inEveryOrder({
    name: 'library',
    world: { api: new Api() },
    tasks: { a: ({ api }) => api.send(value()).then(() => api.send(value())) },
  });
  await check(
    spec(model, {
      about: 'an object of a library',
      properties: [invariant('noted', ({ a }) => Boolean(ends.add(a.result ?? a.error)))],
    }),
  );
  return [...ends].filter((end) => end !== undefined);
}

const timeout = () => AbortSignal.timeout(5000);

test('a fake sees whether a signal was aborted before the call', async () => {
  expect(await endsOf(timeout, (signal) => signal.aborted)).toEqual([false]);
  const aborted = () => AbortSignal.abort(new RangeError('too late'));
  expect(await endsOf(aborted, (signal) => signal.throwIfAborted())).toEqual(['too late']);
  const request = () => new Request('https://api.test/a', { signal: aborted() });
  expect(await endsOf(request, ({ url, signal }) => `${url} ${signal.aborted}`)).toEqual([
    'https://api.test/a true',
  ]);
});

test('a fake sees the method, headers and options of a request, but cannot read its body', async () => {
  const put = () =>
    new Request('https://api.test/a', {
      method: 'PUT',
      headers: { etag: '7' },
      redirect: 'manual',
      body: 'text',
    });
  const summary = (given: Request, last?: Request) =>
    last && `${last.method} ${last.headers.get('etag')} ${given.redirect}`;
  expect(await endsOf(put, summary)).toEqual(['PUT 7 manual']);
  await expect(endsOf(put, (given) => given.text())).rejects.toThrow('reads the body of a Request');
});

test('a fake that listens to the signal of a request is rejected', async () => {
  const request = () => new Request('https://api.test/a', { signal: timeout() });
  await expect(
    endsOf(request, ({ signal }) => signal.addEventListener('abort', () => {})),
  ).rejects.toThrow('live fakes that receive the signal itself');
});

test.each<readonly [string, (signal: AbortSignal, last?: AbortSignal) => unknown]>([
  ['listens to it', (signal) => signal.addEventListener('abort', () => {})],
  ['sleeps with it', (signal) => sleep(9000, 1, { signal })],
  ['tests it after a sleep', (signal) => sleep(9000).then(() => signal.throwIfAborted())],
  ['tests a stored one', (_, last) => last?.aborted],
])('a fake that %s would miss a later abort, and is rejected', (_, method) =>
  expect(endsOf(timeout, method)).rejects.toThrow('live fakes that receive the signal itself'),
);

const httpError = () => Object.assign(new Error('busy'), { retry() {}, status: 503 });
const HOOK = Symbol('hook');

test('attached machinery is rejected only when it is used', async () => {
  expect(await endsOf(httpError, ({ status }) => status)).toEqual([503]);
  expect(await endsOf(httpError, (error) => Promise.reject(error))).toEqual(['busy']);
  await expect(endsOf(httpError, (_, last) => last?.retry())).rejects.toThrow(
    'retry in an argument of api.send is a function',
  );
  const row = { id: 1 };
  const hooked = () => ({ [HOOK]: { row, run() {} }, other: { id: 2 }, rows: [row, row] });
  expect(await endsOf(hooked, ({ rows }) => rows[1]?.id)).toEqual([1]);
  await expect(endsOf(hooked, (value) => value[HOOK])).rejects.toThrow('Symbol(hook).run');
});

test('an Immutable.js collection in a fake or a result is rejected by name', async () => {
  const world = { db: { tags: Tags(), async add() {} } };
  expect(() => inEveryOrder({ name: 'tags', world, tasks: { a: ({ db }) => db.add() } })).toThrow(
    'db.tags is an Immutable.js collection',
  );
  await expect(
    endsOf(
      () => 1,
      () => List([1]),
    ),
  ).rejects.toThrow('the result of a is an Immutable.js collection');
});
