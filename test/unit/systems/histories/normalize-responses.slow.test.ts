import { expect, test } from 'vitest';
import { counter, keyValueMap, lock, queue, register } from '../../../../checker/index.ts';
import { checked, READ, write } from './checked-responses.ts';

test.each([
  ['SET answers OK', register(''), { kind: 'write', value: 'x' }, 'OK'],
  ['set answers the map', keyValueMap(), { kind: 'put', key: 'k', value: 7 }, new Map()],
  ['push answers the length', queue(), { kind: 'enqueue', value: 7 }, 1],
  ['INCR answers the new number', counter(), { kind: 'add', amount: 1 }, 1],
  ['a lock answers true, or itself', lock(), { kind: 'acquire' }, new (class Lock {})()],
])('a call without a return value may have any response: %s', async (_, object, call, answer) => {
  expect(await checked(object, [call, answer])).toMatchObject({ outcome: 'holds' });
});

test('a failed acquire is rejected', async () => {
  for (const answer of [false, null, 0])
    await expect(checked(lock(), [{ kind: 'acquire' }, answer])).rejects.toThrow(
      'the client did not get the lock. Record the operation as tryAcquire',
    );
});

test('user-defined objects compare responses exactly', async () => {
  const own = { name: 'own', initial: 0, apply: (state: number) => [state + 1, 'ok'] };
  expect(await checked(own, [READ, 'ok'])).toMatchObject({ outcome: 'holds' });
  expect(await checked(own, [READ, 'OK'])).toMatchObject({ outcome: 'violated' });
  const length = { ...queue(), apply: (state: number) => [state + 1, state + 1] };
  expect(await checked({ ...length, initial: 0 }, [READ, 2])).toMatchObject({
    outcome: 'violated',
  });
});

test('undefined and null are the same response', async () => {
  for (const nothing of [undefined, null]) {
    expect(await checked(register(undefined), [READ, nothing])).toMatchObject({ outcome: 'holds' });
    expect(
      await checked(register(undefined), [write(1), undefined], [READ, nothing]),
    ).toMatchObject({ outcome: 'violated' });
  }
});

test('dates and bytes are compared by content', async () => {
  const date = (day: number) => new Date(Date.UTC(2026, 0, day));
  const object = register<unknown>(date(1));
  expect(
    await checked(object, [READ, date(1)], [write(date(2)), 1], [READ, date(2)]),
  ).toMatchObject({ outcome: 'holds' });
  const { text } = await checked(object, [write([date(2)]), 1], [READ, [date(3)]]);
  expect(text).toContain('read: [{date 2026-01-03T00:00:00.000Z}]');
  const bytes = register<unknown>(Buffer.from('a'));
  expect(await checked(bytes, [READ, new Uint8Array([97])])).toMatchObject({ outcome: 'holds' });
  expect(await checked(bytes, [READ, Buffer.from('b')])).toMatchObject({ outcome: 'violated' });
});

test('a value that cannot be compared is rejected, with a remedy', async () => {
  class Row {}
  await expect(checked(register<unknown>(0), [READ, { rows: [new Row()] }])).rejects.toThrow(
    'read returned an instance of Row, which cannot be compared. Record plain data:',
  );
});

test('a contradiction points out a string in place of a number', async () => {
  const { text } = await checked(register<unknown>(0), [write('1'), undefined], [READ, 1]);
  expect(text).toMatchInlineSnapshot(`
    "not linearizable, because no ordering of the 2 operations produces this response:
      2–3  ann  read: 1
      The response 1 is a number, but an operation has the string "1". Convert the values that the store returns."
  `);
});
