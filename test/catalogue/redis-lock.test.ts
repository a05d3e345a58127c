import { describe, expect, test } from 'vitest';
import { redisLock } from '../../models/redis-lock.ts';
import { processOf } from './processes.ts';

test('redis sets a lock if there is none, and deletes it only for the id of its owner', () => {
  const redis = processOf(redisLock, 'redis');
  const set = (id: string) => ({ kind: 'set', id });
  const remove = (id: string) => ({ kind: 'delete', id });
  const held = { value: 'client-1/1' };
  expect(redis.receive({ value: null }, set('client-1/1'), 'client-1')).toEqual([
    { next: held, sends: ['ok → client-1'] },
  ]);
  expect(redis.receive(held, set('client-2/1'), 'client-2')).toEqual([
    { next: held, sends: ['nil → client-2'] },
  ]);
  expect(redis.receive(held, remove('client-2/1'), 'client-2')).toEqual([]);
  expect(redis.receive(held, remove('client-1/1'), 'client-1')).toEqual([
    { next: { value: null }, sends: [] },
  ]);
});

describe('a client', () => {
  const client = processOf(redisLock, 'client-1');
  const waiting = { at: 'waiting', id: 'client-1/2', requests: 2 };

  test('does not enter when its lease is over', () => {
    expect(client.receive(waiting, { kind: 'ok', id: 'client-1/2' }, 'redis')).toEqual([]);
  });

  test.each(['waiting', 'inside'])('deletes its lock when its lease is over: %s', (at) => {
    expect(client.expire('lease', { ...waiting, at })).toEqual([
      { next: { at: 'outside', id: null, requests: 2 }, sends: ['delete → redis'] },
    ]);
  });
});
