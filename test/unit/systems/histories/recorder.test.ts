import { expect, test } from 'vitest';
import { casRegister, keyValueMap } from '../../../../checker/index.ts';
import { type Recorder, recorder } from '../../../../checker/systems/histories/recorder.ts';
import '../../../../checker/commands/library/vitest.ts';

const object = casRegister<number | null>(null);

test('calls are recorded with their times and a copy of their responses', async () => {
  const calls = recorder(object);
  let end = () => {};
  const slow = calls.call(
    'ann',
    { kind: 'write', value: 1 },
    () =>
      new Promise<void>((resolve) => {
        end = resolve;
      }),
  );
  expect(await calls.call('bob', { kind: 'read' }, () => null)).toBe(null);
  end();
  await slow;
  expect(calls.history).toEqual([
    { client: 'ann', call: { kind: 'write', value: 1 }, from: 0, to: 3, answer: undefined },
    { client: 'bob', call: { kind: 'read' }, from: 1, to: 2, answer: null },
  ]);
  expect(calls.history).toBeLinearizable(object);
});

test('a call that throws may have taken effect, unless isRefusal recognizes the error', async () => {
  const calls = recorder(object, { isRefusal: (error) => error === 'refused' });
  const write = (value: number, error: string) =>
    calls.call('ann', { kind: 'write', value }, () => Promise.reject(error));
  await expect(write(1, 'timeout')).rejects.toBe('timeout');
  await expect(write(2, 'refused')).rejects.toBe('refused');
  const read = (value: number) => calls.call('bob', { kind: 'read' }, () => value);
  await read(1);
  expect(calls.history).toBeLinearizable(object);
  await read(2);
  expect(calls.history).not.toBeLinearizable(object);
  expect(() => expect(calls.history).toBeLinearizable(object)).toThrow('produces this response');
});

test('an update may return a value of any type, but a read may not', async () => {
  const map = keyValueMap<number, string>();
  const calls = recorder(map);
  const store = new Map<number, string>();
  await calls.call('ann', { kind: 'put', key: 1, value: 'x' }, () => store.set(1, 'x'));
  const existed: boolean = await calls.call('ann', { kind: 'remove', key: 1 }, async () =>
    store.delete(1),
  );
  expect(existed).toBe(true);
  expect(calls.history).toBeLinearizable(map);
  // @ts-expect-error: the values are strings.
  await calls.call('ann', { kind: 'get', key: 1 }, () => 7);
  expect(calls.history).not.toBeLinearizable(map);
});

test('a generic function can make calls', async () => {
  const respond = <C extends { readonly kind: string }, Response>(
    calls: Recorder<C, Response>,
    call: C,
    response: Response,
  ) => calls.call('ann', call, () => response);
  expect(await respond(recorder(object), { kind: 'read' }, null)).toBe(null);
});

test('a client makes one call at a time', async () => {
  const calls = recorder(object);
  const call = () => calls.call('ann', { kind: 'read' }, async () => null);
  await expect(Promise.all([call(), call()])).rejects.toThrow('ann starts an operation before');
});

test('an expectation fails if no call completed', () => {
  expect(() => expect([]).toBeLinearizable(object)).toThrow('no operation completed');
  expect(() => expect([]).not.toBeLinearizable(object)).toThrow('no operation completed');
});
