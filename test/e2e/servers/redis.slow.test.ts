import { Redis } from 'ioredis';
import { afterAll, test as anyTest, beforeAll, beforeEach, expect, onTestFinished } from 'vitest';
import { redis } from '../../../checker/async/servers/server.ts';
import { endServers, missingRedis, type RedisServer, redisServer } from '../../support/servers.ts';
import { ByHand } from './by-hand.ts';

const test = anyTest.skipIf(missingRedis);

let server: RedisServer;
let url: string;
let one: Redis;
let two: Redis;

beforeAll(async () => {
  server = await redisServer({ appendonly: 'no' });
  server.command('ACL', 'SETUSER', 'all', 'on', '>hush', '~*', '&*', '+@all');
  url = `redis://all:hush@127.0.0.1:${server.port}/3`;
  [one, two] = [new Redis(url), new Redis(url)];
  await Promise.all([one.ping(), two.ping()]);
});
beforeEach(() => {
  server.command('FLUSHALL');
  server.markForTests(3);
});
afterAll(async () => {
  await Promise.all([one.quit(), two.quit()]);
  await endServers();
});

const run = (use: (hand: ByHand) => Promise<void>) => ByHand.run({ cache: redis(url) }, use);

test('a transaction is one step, and no step shows a password', () =>
  run(async (hand) => {
    const ann = hand.start('ann', () => one.multi().incr('n').auth('all', 'hush').exec());
    expect(await hand.step(ann)).toBe('MULTI INCR n; AUTH EXEC → [1, OK]');
  }));

test('a crash discards a transaction that has been queued', () =>
  run(async (hand) => {
    const ann = hand.start('ann', () => one.multi().incr('n').exec());
    await hand.connectionOf(ann);
    await hand.servers.crash(ann);
    await hand.outcomeOf(ann);
    expect(await hand.step(hand.start('bob', () => one.get('n')))).toBe('GET n → null');
  }));

test('a blocking command waits for an element, or until Holds ends its wait', () =>
  run(async (hand) => {
    const ann = hand.start('ann', async () => [
      await one.blpop('list', 0.001),
      await one.blpop('list', 5),
    ]);
    const bob = hand.start('bob', () => two.rpush('list', 'a'));
    expect(await hand.steps(ann, bob, ann, ann)).toEqual([
      'BLPOP list 0.001 waits',
      'RPUSH list a → 1',
      'BLPOP list 0.001 → [list, a]',
      'BLPOP list 5 waits',
    ]);
    const connection = await hand.connectionOf(ann);
    expect(connection.pending?.request.timeout).toBe(5000);
    await connection.timeOut();
    await hand.step(ann);
    expect(await hand.outcomeOf(ann)).toEqual([['list', 'a'], null]);
  }));

test('a client that subscribed before the check gets its message as a step', async () => {
  const subscriber = new Redis(url);
  onTestFinished(() => subscriber.disconnect());
  await subscriber.subscribe('news');
  await run(async (hand) => {
    await hand.step(hand.start('bob', () => two.publish('news', 'hello')));
    expect(hand.servers.connections.flatMap(({ message }) => message?.text ?? [])).toEqual([
      'news hello',
    ]);
  });
});

test('keys age, and are restored with their time to live', async () => {
  const bytes = Buffer.from([0, 255, 13, 10]);
  await one
    .multi()
    .set('holds:test', bytes)
    .set('lock', 'ann', 'EX', 600)
    .hset('user', 'name', 'Ann')
    .sadd('tags', 'b', 'a')
    .exec();
  const lasting = { user: { name: 'Ann' }, tags: ['a', 'b'] };
  await run(async ({ servers }) => {
    await servers.passTime(1000);
    expect(await servers.readData()).toEqual({ cache: { lock: 'ann', ...lasting } });
    await servers.passTime(600_000);
    expect(await servers.readData()).toEqual({ cache: lasting });
  });
  expect(await one.getBuffer('holds:test')).toEqual(bytes);
  expect(await one.ttl('lock')).toBeGreaterThan(0);
});
