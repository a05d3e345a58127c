import { expect, test } from 'vitest';
import { FakeRedis } from '../../../../checker/index.ts';
import { outcomesOf, type Task } from './outcomes.ts';

const outcomes = (...tasks: readonly Task<FakeRedis>[]) => outcomesOf(new FakeRedis(), tasks);

test('a multi can be built over several statements, and continues after an error', async () => {
  const task: Task<FakeRedis> = async (redis) => {
    const multi = redis.multi([['set', 'a', '2.5']]);
    multi.incr('a');
    multi.incr('b');
    return (await multi.exec()).map(([error, result]) => error?.name ?? result);
  };
  expect(await outcomes(task)).toEqual(['[OK,ReplyError,1]']);
});

test('arguments are converted and checked as by ioredis and Redis', async () => {
  const redis = new FakeRedis();
  await expect(redis.set('a', 1, 'EX', 0)).rejects.toThrow('invalid expire time');
  await expect(redis.expire('a', 0.5)).rejects.toThrow('not an integer');
  await expect(redis.multi().set('a', 1).del([]).exec()).rejects.toThrow('EXECABORT');
  expect(await redis.setnx('constructor', 1)).toBe(1);
  expect(await redis.expire('constructor', 10, 'XX')).toBe(0);
  expect(await redis.del(['a', 'constructor'])).toBe(1);
});

test('a command may end with a callback', async () => {
  const task: Task<FakeRedis> = (redis) =>
    new Promise((resolve) =>
      Reflect.apply(redis.incr, redis, ['a', (...args: unknown[]) => resolve(args)]),
    );
  expect(await outcomes(task)).toEqual(['[null,1]']);
});

test('the commands of one process and their replies stay in order', async () => {
  const task: Task<FakeRedis> = async (redis) => {
    const replies: number[] = [];
    // An immediate may overtake a reply, so replies are delayed too.
    setImmediate(() => {});
    await Promise.all([1, 10].map(async (n) => replies.push(await redis.incrby('a', n))));
    return replies;
  };
  expect(await outcomes(task, (redis) => redis.incrby('a', 100))).toEqual([
    '[1,111] 101',
    '[1,11] 111',
    '[101,111] 100',
  ]);
});

test('a blocking command of a subclass holds back no others', async () => {
  class Redis extends FakeRedis {
    async waitFor(key: string) {
      return (await this.get(key)) ?? new Promise(() => {});
    }
  }
  const task = (redis: Redis) => Promise.all([redis.waitFor('a'), redis.set('a', 'x')]);
  expect(await outcomesOf(new Redis(), [task])).toEqual(['[x,OK]']);
});

test.each<[string, Task<FakeRedis>]>([
  ['KEEPTTL', (redis) => redis.set('a', 1, 'KEEPTTL')],
  ['GET', (redis) => redis.multi().set('a', 1, { GET: true }).exec()],
  ['hset', (redis) => redis.multi([['hset', 'a', 'b', 1]])],
  ['pipeline', (redis) => redis.multi({ pipeline: false } as never)],
])('%s is rejected by name', (name, task) => expect(outcomes(task)).rejects.toThrow(name));
