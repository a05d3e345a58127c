import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { Redis } from 'ioredis';
import { afterAll, test as anyTest, beforeAll, beforeEach, expect, onTestFinished } from 'vitest';
import { keyDetails, redis } from '../../../checker/index.ts';
import { DeadlinePassed } from '../../../checker/language/errors.ts';
import { endServers, missingRedis, type RedisServer, redisServer } from '../../support/servers.ts';
import { backupFolder } from './backup-folder.ts';
import { ByHand, refusalOf } from './by-hand.ts';

const test = anyTest.skipIf(missingRedis);

let server: RedisServer;
let url: string;
const folder = backupFolder();

const command = (line: string) => server.command('-n', '3', ...line.split(' ')).trim();
const digest = () => command('DEBUG DIGEST');
const view = async () =>
  Object((await ByHand.run({ cache: redis(url) }, ({ servers }) => servers.readData()))['cache']);

beforeAll(async () => {
  server = await redisServer({ appendonly: 'no', save: '', 'enable-debug-command': 'local' });
  url = `redis://127.0.0.1:${server.port}/3`;
});
beforeEach(() => {
  command('FLUSHALL');
  command('MSET holds:test 1 seed precious');
});
afterAll(endServers);

test('keyDetails has what the plain values lack', async () => {
  for (const line of [
    'ZADD board 1.5 ann -inf bob',
    'XADD events 1-1 kind paid',
    'XADD events 1-2 kind sent',
    'XGROUP CREATE events mailers 0',
    'XGROUP CREATE events idle 0',
    'XREADGROUP GROUP mailers cem COUNT 1 STREAMS events >',
    'EXPIRE seed 600',
  ])
    command(line);
  const cache = await view();
  expect(cache).toStrictEqual({ board: ['bob', 'ann'], events: ['1-1', '1-2'], seed: 'precious' });
  expect(['board', 'events', 'seed', 'none'].map((key) => keyDetails(cache, key))).toEqual([
    {
      type: 'zset',
      expires: false,
      scores: [
        { member: 'bob', score: -Infinity },
        { member: 'ann', score: 1.5 },
      ],
    },
    {
      type: 'stream',
      expires: false,
      entries: [
        { id: '1-1', fields: { kind: 'paid' } },
        { id: '1-2', fields: { kind: 'sent' } },
      ],
      groups: [
        { group: 'idle', lastDelivered: '0-0', pending: [] },
        { group: 'mailers', lastDelivered: '1-1', pending: [{ id: '1-1', consumer: 'cem' }] },
      ],
    },
    { type: 'string', expires: true },
    undefined,
  ]);
  expect(() => keyDetails({}, 'board')).toThrow('keyDetails needs the view of a real Redis');
});

test('different bytes are different strings, and text stays as it is', async () => {
  const samples = [
    '81',
    '82',
    'efbfbd',
    'efbfbd3831',
    'c3a9',
    'c3a981',
    'eda080',
    'c3',
    'f09f9880',
  ];
  const client = new Redis(url);
  for (const bytes of samples.map((hex) => Buffer.from(hex, 'hex'))) await client.set(bytes, bytes);
  await client.quit();
  const { seed: _, ...cache } = await view();
  expect(Object.values(cache)).toEqual(Object.keys(cache));
  expect(Object.keys(cache)).toHaveLength(samples.length);
  expect(Object.keys(cache)).toEqual(expect.arrayContaining(['é', '😀', '\ufffd81', 'é\ufffd81']));
});

test('a key has its own lifetime again after a check', async () => {
  command('EXPIRE seed 600');
  await view();
  expect(Number(command('TTL seed'))).toBeGreaterThan(0);
  expect(Number(command('TTL seed'))).toBeLessThanOrEqual(600);
});

test('keys that the server cannot restore stay in a file', async () => {
  const before = digest();
  onTestFinished(() => void command('CONFIG SET maxmemory 0'));
  const message = await ByHand.run({ cache: redis(url) }, async () => {
    command('DEL seed');
    command('CONFIG SET maxmemory 1');
  }).catch(String);
  expect(message).toContain('OOM');
  command('CONFIG SET maxmemory 0');
  expect(await refusalOf({ cache: redis(url) })).toContain('differs from its backup');
  const [, file = 'no file'] = /--pipe < (\S+)/.exec(`${message}`) ?? [];
  execFileSync('redis-cli', ['-p', `${server.port}`, '--pipe'], { input: readFileSync(file) });
  expect([digest(), folder.backups().length]).toEqual([before, 1]);
});

test('a server that could not take the keys back is rejected before any task runs', async () => {
  const before = digest();
  command('CONFIG SET maxmemory 1');
  const message = await refusalOf({ cache: redis(url) }, () => command('DEL seed'));
  command('CONFIG SET maxmemory 0');
  expect([message, digest()]).toEqual([expect.stringContaining('OOM'), before]);
});

test.each(['SIGINT', 'SIGKILL'])(
  'after %s, the keys are back and the file is gone',
  async (signal) => {
    const before = digest();
    expect(await folder.cutShort(url, 'FLUSHDB', signal)).toBe('');
    expect([digest(), folder.backups()]).toEqual([before, []]);
  },
);

// This process survives the signal, so the watchdog, which Windows lacks, cannot repair the result.
test('after a signal, a key gets its real time to live back', async () => {
  command('EXPIRE seed 3600');
  const survive = () => undefined;
  process.on('SIGHUP', survive);
  onTestFinished(() => void process.off('SIGHUP', survive));
  let seconds = 0;
  const check = ByHand.run({ cache: redis(url) }, async () => {
    command('DEL seed');
    process.emit('SIGHUP', 'SIGHUP');
    seconds = Number(command('TTL seed'));
  });
  await expect(check).rejects.toBeInstanceOf(DeadlinePassed);
  expect(seconds).toBeGreaterThan(0);
  expect(seconds).toBeLessThanOrEqual(3600);
});
