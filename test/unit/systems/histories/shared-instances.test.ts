import { expect, test } from 'vitest';
import {
  casRegister,
  keyValueMap,
  register,
  type SequentialObject,
} from '../../../../checker/index.ts';
import { checkHistoryFile } from '../../../../checker/systems/histories/check-file.ts';
import { recorder } from '../../../../checker/systems/histories/recorder.ts';
import { checked, READ, write } from './checked-responses.ts';

const outcome = async (...args: Parameters<typeof checked>) => (await checked(...args)).outcome;

type Put = { readonly kind: 'put'; readonly at: Date };
const put = (time: number): Put => ({ kind: 'put', at: new Date(time) });

const lastWriterWins: SequentialObject<Put, boolean, Date> = {
  name: 'last writer wins',
  initial: new Date(0),
  apply: (last, { at }) => (at.getTime() > last.getTime() ? [at, true] : [last, false]),
};

test('apply gets dates, and a contradiction has them', async () => {
  expect(await outcome(lastWriterWins, [put(5), true], [put(3), false])).toBe('holds');
  expect((await checked(lastWriterWins, [put(5), false])).contradiction).toEqual([
    { client: 'ann', call: put(5), from: 0, to: 1, answer: false },
  ]);
});

test('key gets dates, also from a file', () => {
  const lines = [5, 6].flatMap((value) => [
    JSON.stringify({ process: 1, type: 'invoke', f: 'put', value }),
    JSON.stringify({ process: 1, type: 'ok', f: 'put', value: true }),
  ]);
  const object = Object({ ...lastWriterWins, key: ({ at }: Put) => new Date(at.getTime()) });
  const call = ({ value }: { readonly value?: unknown }) => put(Number(value));
  expect(checkHistoryFile('log', lines, { object, call }).text).toContain('has 2 keys');
});

test('equal contents are one instance, also if apply has created it', async () => {
  const isLast = {
    name: 'is last',
    initial: { last: Buffer.from('') },
    apply: ({ last }: { last: Buffer }, { value }: { value: Buffer }) => [
      { last: Buffer.from(value.toString('utf8')) },
      last === value,
    ],
  };
  const [a, b] = [() => write(Buffer.from('a')), () => write(Buffer.from('b'))];
  expect(await outcome(isLast, [a(), false], [a(), true], [b(), false])).toBe('holds');
  expect(await outcome(isLast, [a(), false], [a(), false])).toBe('violated');
});

test('built-in objects compare by content, also when another apply delegates to them', async () => {
  const cas = casRegister<unknown>({ at: new Date(0), note: null });
  const copying: typeof cas = {
    ...cas,
    apply: (state, call, client) => cas.apply(state, structuredClone(call), client),
  };
  const swap = (time: number) => ({
    kind: 'compareAndSet',
    expected: { at: new Date(time), note: undefined },
    value: Uint8Array.of(1),
  });
  for (const object of [cas, copying]) {
    expect(await outcome(object, [swap(1), false], [swap(0), true], [READ, Buffer.of(1)])).toBe(
      'holds',
    );
    expect(await outcome(object, [swap(0), false])).toBe('violated');
  }
  const map = keyValueMap<unknown, number>();
  const copyingMap: typeof map = {
    ...map,
    apply: (state, call, client) => map.apply(state, structuredClone(call), client),
  };
  for (const object of [map, copyingMap])
    for (const key of [() => Buffer.from('k'), () => new Date(1)]) {
      const stored = [{ kind: 'put', key: key(), value: 1 }, 'ok'] as const;
      expect(await outcome(object, stored, [{ kind: 'get', key: key() }, 1])).toBe('holds');
      expect(await outcome(object, stored, [{ kind: 'get', key: key() }, null])).toBe('violated');
    }
});

test('an object with a field named date is not a date', async () => {
  const date = new Date(0);
  expect(await outcome(register(date), [READ, { date: date.toJSON() }])).toBe('violated');
});

test('the recorder copies dates and bytes', async () => {
  const calls = recorder(register<unknown>(null));
  const value = { at: new Date(1), bytes: Buffer.of(1) };
  await calls.call('ann', { kind: 'read' }, () => value);
  value.at.setTime(2);
  value.bytes.fill(2);
  expect(calls.history[0]?.answer).toStrictEqual({ at: new Date(1), bytes: Buffer.of(1) });
});

test('an apply that changes a date in place is rejected', async () => {
  const impure = {
    name: 'clock',
    initial: new Date(0),
    apply: (now: Date) => [now, now.setTime(1)],
  };
  await expect(checked(impure, [READ, 1])).rejects.toThrow(
    'changed {date 1970-01-01T00:00:00.000Z} in place',
  );
});
