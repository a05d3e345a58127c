import { execSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { Redis } from 'ioredis';
import pg from 'pg';
import { afterAll, test as anyTest, beforeAll, beforeEach, expect, onTestFinished } from 'vitest';
import { postgres, redis } from '../../../checker/async/servers/server.ts';
import {
  endServers,
  freePort,
  missingPostgres,
  missingRedis,
  type RedisServer,
  redisServer,
} from '../../support/servers.ts';
import { offlineEnv } from '../../unit/commands/cli/started.ts';
import { backupFolder } from './backup-folder.ts';
import { bundled } from './bundled.ts';
import { ByHand, refusalOf, type World } from './by-hand.ts';
import { needsSuperuser, PASSWORD, type TestPostgres, testPostgres } from './test-postgres.ts';

const test = anyTest.skipIf(missingPostgres ?? missingRedis);

let db: TestPostgres;
let cache: RedisServer;
let redisUrl: string;
// The backup that a restart leaves would keep later tests from using the database.
backupFolder();

beforeAll(async () => {
  [db, cache] = await Promise.all([testPostgres(), redisServer({ appendonly: 'no', save: '' })]);
  redisUrl = `redis://127.0.0.1:${cache.port}`;
  await db.sql('postgres', 'CREATE DATABASE shop_latest');
  await db.sql('shop_latest', 'CREATE TABLE notes (id int)');
  await db.sql(
    'postgres',
    `CREATE ROLE plain LOGIN SUPERUSER PASSWORD '${PASSWORD}'; CREATE ROLE weak LOGIN PASSWORD '${PASSWORD}';
      SET password_encryption = 'md5'; CREATE ROLE old LOGIN SUPERUSER PASSWORD '${PASSWORD}'`,
  );
});
beforeEach(async () => {
  await db.seed('CREATE TABLE notes (id int); INSERT INTO notes VALUES (1)');
  cache.command('FLUSHALL');
  cache.markForTests();
});
afterAll(() => Promise.all([db.stop(), endServers()]));

const notes = () => db.sql('app_test', 'TABLE notes');
const redisWrites = () => /rdb_changes_since_last_save:\d+/.exec(cache.command('INFO'))?.[0];
const writes = async () => [await db.nextTransactionId(), redisWrites()];

/** Also checks that neither server was written to, and that the message has no password. */
async function refusalWithoutWrite(world: World, code?: () => unknown): Promise<string> {
  const before = await writes();
  const message = await refusalOf(world, code);
  expect(await writes()).toEqual(before);
  expect(message).not.toMatch(/hush/);
  return message;
}

function poolOf(url: string, more: pg.PoolConfig = {}): pg.Pool {
  const pool = new pg.Pool({ connectionString: url, ...more }).on('error', () => undefined);
  onTestFinished(() => void pool.end());
  return pool;
}

function redisOf(url: string): Redis {
  const client = new Redis(url).on('error', () => undefined);
  onTestFinished(() => client.disconnect());
  return client;
}

/** With `reset`, Holds writes nothing by itself, so any write would be the task's. */
const unsaved = () => ({ db: postgres(db.url, { reset: () => undefined }) });

test('the counters of writes notice an accepted check', async () => {
  const before = await writes();
  expect(await refusalOf({ db: postgres(db.url), cache: redis(redisUrl) })).toBe('accepted');
  for (const [index, count] of (await writes()).entries()) expect(count).not.toEqual(before[index]);
});

test('Holds rejects, without a write, a database without "test" in its name, whose reset is not called either', async () => {
  const reset = () => db.sql('shop_latest', 'DROP TABLE notes');
  const world = { db: postgres(db.urlOf('shop_latest'), { reset }) };
  expect(await refusalWithoutWrite(world)).toContain('the word "test"');
});

test.each(['testimonials', 'shop_attest'])('"test" is not a word of %s', async (name) => {
  expect(await refusalOf({ db: postgres(db.urlOf(name)) })).toContain('the word "test"');
});

test('Holds rejects, without a write, a Redis database with many keys', async () => {
  cache.command('EVAL', "for key = 1, 10000 do redis.call('SET', key, 1) end", '0');
  expect(await refusalWithoutWrite({ cache: redis(redisUrl) })).toContain('more than 10,000 keys');
});

test('Holds rejects, without a write, a database with many rows', async () => {
  await db.seed('CREATE TABLE a AS SELECT generate_series(1, 6000); CREATE TABLE b AS TABLE a');
  for (const options of [{}, { reset: () => db.seed('') }])
    expect(await refusalWithoutWrite({ db: postgres(db.url, options) })).toContain(
      'more than 10,000 rows',
    );
});

test('Holds rejects, without a write, a database to which another program is connected', async () => {
  const program = `new (require('pg').Client)(process.argv[1]).connect().then(() => console.log('in'))`;
  const other = spawn(process.execPath, ['-e', program, db.url]);
  onTestFinished(() => void other.kill());
  await once(other.stdout, 'data');
  expect(await refusalWithoutWrite({ db: postgres(db.url) })).toContain(
    'connections that Holds cannot control',
  );
});

test('Holds rejects, without a write, a role without the rights to restore it', async () => {
  const world = { db: postgres(db.urlOf('app_test', 'weak')) };
  expect(await refusalWithoutWrite(world)).toContain('may not set session_replication_role');
  if (needsSuperuser) return;
  await db.sql('postgres', 'GRANT SET ON PARAMETER session_replication_role TO weak');
  expect(await refusalWithoutWrite(world)).toContain('does not own public.notes');
});

test('Holds rejects, without a write, a Redis database with keys, and the PostgreSQL beside it', async () => {
  cache.command('-n', '4', 'SET', 'customer', 'precious');
  const world = { db: postgres(db.url), cache: redis(`${redisUrl}/4`) };
  expect(await refusalWithoutWrite(world)).toContain('the key holds:test. This one has 1 key.');
});

test.each(['', 'all:hush@'])(
  'Holds rejects, without a write, an empty Redis database until the command that it prints has run (login "%s")',
  async (login) => {
    cache.command('ACL', 'SETUSER', 'all', 'on', '>hush', '~*', '&*', '+@all');
    const world = { cache: redis(`redis://${login}127.0.0.1:${cache.port}/4`) };
    const message = await refusalWithoutWrite(world);
    expect(message).toContain('the key holds:test. This one is empty.');
    execSync(message.split('\n').at(-1) ?? '', { input: 'hush\n' });
    expect(await refusalOf(world)).toBe('accepted');
  },
);

test('Holds rejects, without a write, a Redis user without the rights to restore it', async () => {
  cache.command('ACL', 'SETUSER', 'weak', 'on', '>hush', '~*', '+@all', '-flushdb');
  const world = { cache: redis(redisUrl.replace('//', '//weak:hush@')) };
  expect(await refusalWithoutWrite(world)).toContain('FLUSHDB command: NOPERM');
});

test('Holds rejects, without a write, a wrong password', async () => {
  const world = { db: postgres(db.urlOf('app_test', 'postgres', 'hush')) };
  expect(await refusalWithoutWrite(world)).toContain('password authentication failed');
  const url = redisUrl.replace('//', '//holds:hush@');
  expect(await refusalWithoutWrite({ cache: redis(url) })).toContain('WRONGPASS');
});

test.each(['new', 'open'])(
  'Holds rejects, without a write, a database outside the world, on a connection that is %s',
  async (age) => {
    const [pool, client] = [poolOf(db.urlOf('shop_latest')), redisOf(redisUrl)];
    if (age === 'open') await Promise.all([pool.query('SELECT 1'), client.ping()]);
    const insert = () => pool.query('INSERT INTO notes VALUES (2)');
    expect(await refusalWithoutWrite(unsaved(), insert)).toContain('to another database than db');
    expect(await refusalWithoutWrite({}, insert)).toContain('not in the world');
    expect(await refusalWithoutWrite({}, () => client.set('a', 1).catch(String))).toContain(
      'not in the world',
    );
  },
);

test('Holds rejects, without a write, another database of a Redis server in the world', async () => {
  const client = redisOf(`${redisUrl}/2`);
  const world = { cache: redis(cache.markForTests(1)) };
  expect(await refusalOf(world, () => client.multi().set('a', 1).exec())).toContain(
    '/2, which is not in the world',
  );
  // Holds restores the mark of its own database, so the server's counter of writes moves.
  expect(cache.command('-n', '2', 'DBSIZE')).toBe('0\n');
});

test('Holds rejects, without a write, a client that asks for TLS', async () => {
  const pool = poolOf(db.url, { ssl: true });
  expect(await refusalWithoutWrite(unsaved(), () => pool.query('DELETE FROM notes'))).toContain(
    'TLS',
  );
});

test('Holds rejects, without a write, statements and commands that reach beyond the database', async () => {
  const pool = poolOf(db.url);
  const alter = () => pool.query(`/* rotate */ ALTER ROLE weak PASSWORD 'hush'`);
  expect(await refusalWithoutWrite(unsaved(), alter)).toContain('ann sends ALTER ROLE,');
  cache.command('-n', '5', 'SET', 'customer', 'precious');
  const client = redisOf(redisUrl);
  const flush = () => client.multi().flushall().exec();
  expect(await refusalOf({ cache: redis(redisUrl) }, flush)).toContain('ann sends FLUSHALL,');
  expect(cache.command('-n', '5', 'GET', 'customer')).toBe('precious\n');
});

test.each(['old', 'plain'])('Holds logs in with the password of %s', async (user) => {
  expect(await refusalOf({ db: postgres(db.urlOf('app_test', user)) })).toBe('accepted');
});

test('the error of a reset is shown without passwords', async () => {
  const reset = () => Promise.reject(new Error(`Command failed: psql ${db.url}`));
  const message = await refusalWithoutWrite({ db: postgres(db.url, { reset }) });
  expect(message).toContain('reset threw "Command failed: psql postgres://postgres:…@127.0.0.1');
});

test('Holds connects through a Unix socket', async () => {
  const url = `postgres://postgres@/app_test?host=${db.host}&port=${db.port}`;
  const world = { db: postgres(url) };
  const pool = poolOf(url);
  await pool.query('SELECT 1');
  expect(await refusalOf(world, () => pool.query('DELETE FROM notes'))).toBe('accepted');
  expect(await notes()).toEqual([{ id: 1 }]);
});

test('a server that is down, or of another kind', async () => {
  const port = await freePort();
  const world = { db: postgres(`postgres://me:hush@127.0.0.1:${port}/app_test`) };
  expect(await refusalWithoutWrite(world)).toContain('cannot connect (ECONNREFUSED)');
  const web = createServer((socket) => socket.resume().end('HTTP/1.1 400 Bad Request\r\n\r\n'));
  await once(web.listen(port, '127.0.0.1'), 'listening');
  onTestFinished(() => void web.close());
  expect(await refusalWithoutWrite(world)).toContain('another protocol');
});

test('a server that restarts during a check', async () => {
  const restarting = (world: World, server: () => Promise<void>) =>
    ByHand.run(world, async ({ servers }) => {
      await server();
      await servers.advance();
    });
  await expect(restarting({ db: postgres(db.url) }, () => db.restart(0))).rejects.toThrow(
    'lost its connection',
  );
  await expect(restarting({ cache: redis(redisUrl) }, cache.restart)).rejects.toThrow(
    'lost its connection',
  );
});

test('a test that is wrapped in a transaction', async () => {
  const pool = poolOf(db.url, { max: 1 });
  await pool.query('BEGIN');
  expect(await refusalWithoutWrite({ db: postgres(db.url) })).toContain('has an open transaction');
  expect((await pool.query('ROLLBACK')).command).toBe('ROLLBACK');
});

async function otherCheck(ending: string) {
  const program = bundled('interrupted-check');
  const child = spawn(process.execPath, [program, db.url, redisUrl, ending], {
    stdio: ['ignore', 'pipe', 'inherit'],
    env: offlineEnv(),
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const ended = once(child, 'close');
  await once(child.stdout, 'data');
  return { child, ended };
}

test.each(['exit', 'SIGINT', 'SIGKILL'] as const)('nothing is left after %s', async (ending) => {
  const { child, ended } = await otherCheck(ending);
  if (ending !== 'exit') child.kill(ending);
  expect(await ended).toEqual(ending === 'exit' ? [3, null] : [null, ending]);
  await expect.poll(notes, { timeout: 20_000 }).toEqual([{ id: 1 }]);
  await expect.poll(() => cache.command('KEYS', '*'), { timeout: 20_000 }).toBe('holds:test\n');
  const sessions = () =>
    db.sql('postgres', "SELECT query FROM pg_stat_activity WHERE datname = 'app_test'");
  await expect.poll(sessions, { timeout: 20_000 }).toEqual([]);
  expect(await notes()).toEqual([{ id: 1 }]);
});

test.each([
  ['PostgreSQL', () => postgres(db.url), { notes: [{ id: 1 }] }],
  ['Redis', () => redis(redisUrl), {}],
])(
  'a check waits for another one on %s, whose Ctrl-C restores the data',
  async (_, server, data) => {
    const { child, ended } = await otherCheck('wait');
    expect(await notes()).toHaveLength(2);
    const view = ByHand.run({ one: server() }, ({ servers }) => servers.readData());
    expect(await Promise.race([view, setTimeout(300, 'waiting')])).toBe('waiting');
    child.kill('SIGINT');
    expect(await ended).toEqual([null, 'SIGINT']);
    expect(await view).toEqual({ one: data });
  },
);
