import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Redis, type RedisOptions } from 'ioredis';
import { afterAll, test as anyTest, beforeAll, beforeEach, expect, onTestFinished } from 'vitest';
import { postgres, redis } from '../../../checker/index.ts';
import {
  missingPostgres,
  missingRedis,
  type RedisServer,
  redisServer,
} from '../../support/servers.ts';
import { checkSituation, END, type Setup, startServers } from './setup.ts';

const missing = missingPostgres ?? missingRedis;
const test = anyTest.skipIf(missing);

let setup: Setup;
/** A server with data that matters, in database 0. */
let shared: RedisServer;

beforeAll(async () => {
  if (missing) return;
  [setup, shared] = await Promise.all([startServers(), redisServer({ appendonly: 'no' })]);
  await setup.seed();
  await setup.database.sql('postgres', 'CREATE DATABASE shop');
});
beforeEach(async () => {
  if (missing) return;
  shared.markForTests(1);
  await setup.database.sql(
    'shop',
    'DROP TABLE IF EXISTS notes; CREATE TABLE notes AS SELECT 1 AS id',
  );
  shared.command('SET', 'customer', 'precious');
});
afterAll(() => setup?.stop());

const tasks = { ann: () => setup.rows('SELECT 1') };
const notes = () => setup.database.sql('shop', 'TABLE notes');

/** Returns code that empties a table outside the world, and ignores errors. */
async function wipeOfShop(age: string) {
  const pool = setup.newPool({ connectionString: setup.database.urlOf('shop') });
  onTestFinished(() => pool.end());
  if (age === 'open') await pool.query('SELECT 1');
  return () => pool.query('DELETE FROM notes').catch(String);
}

test.each(['new', 'open'])(
  'reset cannot use a connection to another database that is %s',
  async (age) => {
    const db = postgres(setup.database.url, { reset: await wipeOfShop(age) });
    await expect(checkSituation({ world: { db }, tasks })).rejects.toThrow(
      /^reset connects to .* another database/,
    );
    expect(await notes()).toEqual([{ id: 1 }]);
  },
);

test.each(['new', 'open'])(
  'atEnd cannot use a connection to another database that is %s',
  async (age) => {
    const situation = { world: { db: setup.db }, tasks, end: await wipeOfShop(age) };
    await expect(checkSituation(situation)).rejects.toThrow(`atEnd "${END}" connects to`);
    expect(await notes()).toEqual([{ id: 1 }]);
  },
);

/** The places from which a check runs the user's code. */
const PLACES = {
  'a task': (code: () => unknown) => ({ world: { db: setup.db }, tasks: { ann: code } }),
  atEnd: (code: () => unknown) => ({ world: { db: setup.db }, tasks, end: code }),
  reset: (reset: () => unknown) => ({
    world: { db: postgres(setup.database.url, { reset }) },
    tasks,
  }),
};

test.each(Object.entries(PLACES))(
  'statements that %s has left in a pool do not reach another database after the check',
  async (_, situationWith) => {
    const pool = setup.newPool({ connectionString: setup.database.urlOf('shop'), max: 1 });
    onTestFinished(() => pool.end());
    let wipes: readonly Promise<unknown>[] = [];
    const wipe = () => {
      wipes = Array.from({ length: 30 }, () => pool.query('DELETE FROM notes'));
      return Promise.all(wipes);
    };
    await expect(checkSituation(situationWith(wipe))).rejects.toThrow('another database');
    await Promise.allSettled(wipes);
    expect(await notes()).toEqual([{ id: 1 }]);
    expect((await pool.query('TABLE notes')).rowCount).toBe(1);
  },
);

test('a reset that does not await its statement is confined too', async () => {
  const wipe = await wipeOfShop('new');
  await expect(checkSituation(PLACES.reset(() => void wipe()))).rejects.toThrow(/^reset connects/);
  expect(await notes()).toEqual([{ id: 1 }]);
});

const sharedUrl = (database: number) => `redis://127.0.0.1:${shared.port}/${database}`;
const customer = () => shared.command('GET', 'customer').trim();

async function clientOf(
  url: string,
  options: Pick<RedisOptions, 'connectionName' | 'maxRetriesPerRequest' | 'retryStrategy'> = {},
): Promise<Redis> {
  const client = new Redis(url, options).on('error', String);
  onTestFinished(() => client.disconnect());
  await client.ping();
  return client;
}

test.each(Object.entries(PLACES))(
  'a command of %s does not reach a server outside the world when its client reconnects',
  async (_, situationWith) => {
    const retrying = { maxRetriesPerRequest: null, retryStrategy: () => 20 };
    const other = await clientOf(sharedUrl(0), retrying);
    const situation = situationWith(() => Promise.race([other.flushdb(), once(other, 'close')]));
    await expect(checkSituation(situation)).rejects.toThrow('which is not in the world');
    await setTimeout(150);
    expect((await checkSituation({ world: { db: setup.db }, tasks })).outcome).toBe('holds');
    expect(await (await clientOf(sharedUrl(0))).get('customer')).toBe('precious');
  },
);

test.each([
  ['a command', (client: Redis) => client.flushdb()],
  ['a transaction', (client: Redis) => client.multi().del('customer').exec()],
])('atEnd cannot send %s to another database of a Redis server in the world', async (_, wipe) => {
  const other = await clientOf(sharedUrl(0));
  const world = { db: setup.db, cache: redis(sharedUrl(1)) };
  await expect(checkSituation({ world, tasks, end: () => wipe(other) })).rejects.toThrow(
    '/0, which is not in the world',
  );
  expect(await other.get('customer')).toBe('precious');
});

const WIPE = "redis.call('SELECT', 0) return redis.call('FLUSHDB')";

test.each([
  ['a task', 'EVAL', (client: Redis) => client.eval(WIPE, 0)],
  ['a task', 'EVAL', (client: Redis) => client.multi().eval(WIPE, 0).exec()],
  ['a task', 'FCALL', (client: Redis) => client.fcall('wipe', 0)],
  ['atEnd', 'EVAL', (client: Redis) => client.eval(WIPE, 0)],
  ['reset', 'FLUSHALL', (client: Redis) => client.flushall()],
] as const)('%s cannot send %s to a server that has other data', async (place, name, wipe) => {
  const client = await clientOf(sharedUrl(1));
  const situation = PLACES[place](() => wipe(client));
  const world = { ...situation.world, cache: redis(sharedUrl(1)) };
  await expect(checkSituation({ ...situation, world })).rejects.toThrow(
    `sends ${name}, which can write to any database of the server, and database 0 has keys`,
  );
  expect(customer()).toBe('precious');
});

test('scripts may run if the other databases are marked, or are in use by other checks', async () => {
  const [client, marked, otherCheck] = await Promise.all([
    clientOf(sharedUrl(1)),
    clientOf(sharedUrl(0)),
    clientOf(sharedUrl(2), { connectionName: 'holds:2' }),
  ]);
  await Promise.all([marked.set('holds:test', 1), otherCheck.set('key', 1)]);
  onTestFinished(() => void shared.command('FLUSHALL'));
  const world = { cache: redis(sharedUrl(1)) };
  const { outcome } = await checkSituation({
    world,
    tasks: { ann: () => client.eval('return', 0) },
  });
  expect(outcome).toBe('holds');
});

test.each([
  ['PostgreSQL', '28P01'],
  ['Redis', 'WRONGPASS'],
])('a wrong password in the client for %s is rejected, and not shown', async (kind, code) => {
  const pool = setup.newPool({
    connectionString: setup.database.urlOf('app_test', 'postgres', 'typo'),
  });
  const client = new Redis(setup.redisUrl.replace('hush', 'typo'), { lazyConnect: true });
  onTestFinished(() => client.disconnect());
  const ann = () =>
    kind === 'Redis' ? client.on('error', String).incr('n') : pool.query('SELECT 1');
  const situation = {
    world: { db: setup.db, cache: setup.cache },
    tasks: { ann },
    end: () => false,
  };
  const message = await checkSituation(situation).catch(String);
  expect(message).toMatch(new RegExp(`^ModelError: .* rejects the login .*${code}`));
  expect(message).not.toMatch(/typo|hush/);
});

test('a client that fails before its first request is no violation', async () => {
  const ann = () => Promise.reject(new Error('client password must be a string'));
  await expect(
    checkSituation({ world: { db: setup.db }, tasks: { ann }, end: () => false }),
  ).rejects.toThrow(/^no task made a request.* ann throws Error: client password must be a string/);
});

test('a client that waits to log in again is no violation', async () => {
  const client = new Redis(setup.redisUrl.replace('hush', 'typo'), { retryStrategy: () => 60_000 });
  onTestFinished(() => client.disconnect());
  await new Promise((resolve) => client.on('error', String).once('reconnecting', resolve));
  const situation = { world: { cache: setup.cache }, tasks: { ann: () => client.incr('n') } };
  await expect(checkSituation(situation)).rejects.toThrow('Check the URL and the password');
});

test('reset may use the database of the world, and write to a child process', async () => {
  async function reset() {
    await setup.rows('DELETE FROM events');
    const running = promisify(execFile)('cat');
    running.child.stdin?.write('a script');
    running.child.stdin?.end();
    expect((await running).stdout).toBe('a script');
  }
  const db = postgres(setup.database.url, { reset });
  expect((await checkSituation({ world: { db }, tasks })).outcome).toBe('holds');
});
