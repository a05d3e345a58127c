import { Redis } from 'ioredis';
import { afterAll, test as anyTest, beforeAll, beforeEach, expect } from 'vitest';
import { redis } from '../../../checker/index.ts';
import { endServers, missingRedis, type RedisServer, redisServer } from '../../support/servers.ts';
import { checkSituation } from '../reexecution/setup.ts';

const test = anyTest.skipIf(missingRedis);

const library = (step: number) =>
  `#!lua name=counter\nredis.register_function('bump', function(keys) return redis.call('INCRBY', keys[1], ${step}) end) -- é`;

let server: RedisServer;
let url: string;
let client: Redis;

beforeAll(async () => {
  if (missingRedis) return;
  server = await redisServer({ appendonly: 'no', save: '' });
  url = server.markForTests();
});
beforeEach(async () => {
  server.command('FUNCTION', 'FLUSH');
  client = new Redis(url).on('error', () => undefined);
  await client.ping();
  return () => client.disconnect();
});
afterAll(endServers);

const libraries = () => server.command('FUNCTION', 'LIST', 'WITHCODE');

const checkTwice = (task: () => unknown) =>
  checkSituation({ world: { cache: redis(url) }, tasks: { ann: task, bob: task } });

test('tasks that install a library on first use are rejected, and the server stays without it', async () => {
  const install = async () => {
    const found = await client.function('LIST', 'LIBRARYNAME', 'counter');
    if (found.length === 0) await client.function('LOAD', library(1)).catch(String);
  };
  await expect(checkTwice(install)).rejects.toThrow('ann sends FUNCTION LOAD, which would change');
  expect(libraries()).not.toContain('counter');
});

test.each<[string, () => unknown]>([
  ['LOAD', () => client.call('function', 'load', 'replace', library(100))],
  ['LOAD', () => client.multi().function('LOAD', 'REPLACE', library(100)).exec()],
  ['DELETE', () => client.function('DELETE', 'counter')],
  ['FLUSH', () => client.function('FLUSH')],
  ['RESTORE', () => client.function('RESTORE', 'payload', 'FLUSH')],
])('FUNCTION %s leaves the libraries as they were, in a task and in atEnd', async (name, send) => {
  server.command('FUNCTION', 'LOAD', library(1));
  const before = libraries();
  await expect(checkTwice(send)).rejects.toThrow(`sends FUNCTION ${name},`);
  client.disconnect();
  client = new Redis(url).on('error', () => undefined);
  await client.ping();
  const tasks = { ann: () => client.incr('a'), bob: () => client.incr('b') };
  await expect(checkSituation({ world: { cache: redis(url) }, tasks, end: send })).rejects.toThrow(
    `sends FUNCTION ${name},`,
  );
  expect(libraries()).toBe(before);
});

test('a task may load the code that the server already has, and gets the real reply', async () => {
  server.command('FUNCTION', 'LOAD', library(1));
  const load = async () => [
    await client.function('LOAD', 'REPLACE', library(1)),
    await client.function('LOAD', library(1)).catch(String),
  ];
  const expected = String(await load());
  expect(expected).toContain('already exists');
  const { outcome } = await checkSituation({
    world: { cache: redis(url) },
    tasks: { ann: load, bob: load },
    end: ({ ann, bob }) => [ann, bob].every(({ result }) => String(result) === expected),
  });
  expect(outcome).toBe('holds');
});

test('SCRIPT FLUSH is rejected, because Holds would hide the NOSCRIPT that follows it', async () => {
  const flushAndCall = async () => {
    const hash = String(await client.script('LOAD', 'return 1'));
    await client.script('FLUSH');
    return client.evalsha(hash, 0).catch(String);
  };
  expect(await flushAndCall()).toContain('NOSCRIPT');
  await expect(checkTwice(flushAndCall)).rejects.toThrow('ann sends SCRIPT FLUSH,');
});
