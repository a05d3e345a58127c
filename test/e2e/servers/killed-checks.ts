/** Starts checks in other processes, cuts them short, and follows the advice that the next check gives. */

import { execFileSync, execSync, spawn } from 'node:child_process';
import { text } from 'node:stream/consumers';
import pg from 'pg';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished } from 'vitest';
import { postgres, redis } from '../../../checker/async/servers/server.ts';
import { endServers, type RedisServer, redisServer } from '../../support/servers.ts';
import { refusalOf } from './by-hand.ts';
import { dumpOf } from './dumps.ts';
import { PASSWORD, type TestPostgres, testPostgres } from './test-postgres.ts';

export const DAMAGED = 'an earlier check ended without restoring the data';
export const SLEEP = 'SELECT pg_sleep(200)';

const PATIENTLY = { timeout: 120_000, interval: 700 };

/** Runs `slow-check.mjs` until `hasStalled`. Each ending resolves to its standard error, once its watchdog has ended too. */
async function startSlowCheck(words: readonly string[], hasStalled: () => unknown) {
  const child = spawn(process.execPath, ['test/e2e/servers/slow-check.mjs', ...words]);
  onTestFinished(() => void child.kill('SIGKILL'));
  const errors = text(child.stderr);
  await expect.poll(() => (child.exitCode === null ? hasStalled() : errors), PATIENTLY).toBe(true);
  const signal = (name: NodeJS.Signals) => {
    child.kill(name);
    return errors;
  };
  const killWithWatchdog = () => {
    const watchdog = execFileSync('pgrep', ['-P', `${child.pid}`], { encoding: 'utf8' });
    process.kill(Number(watchdog), 'SIGKILL');
    return signal('SIGKILL');
  };
  return { signal, killWithWatchdog };
}

/** Runs the line of a message that begins with the name of a program, in a shell. */
export function runPrinted(message: string, program: string): void {
  const line = message.split('\n').find((one) => one.startsWith(`${program} `));
  if (line === undefined) throw new Error(`There is no command ${program} in: ${message}`);
  const env = { ...process.env, PGPASSWORD: PASSWORD, REDISCLI_AUTH: PASSWORD };
  execSync(line, { env, stdio: 'pipe' });
}

const SLEEPERS = `pg_stat_activity WHERE datname = 'app_test' AND wait_event = 'PgSleep'`;

/** Gives each test of a suite a table `notes` with two rows, and a default that reads the clock. */
export function seededPostgres() {
  let db: TestPostgres;
  const countSleepers = async () => (await db.sql('postgres', `SELECT FROM ${SLEEPERS}`)).length;
  const endSleepers = () =>
    db.sql('postgres', `SELECT pg_terminate_backend(pid, 60000) FROM ${SLEEPERS}`);
  beforeAll(async () => {
    db = await testPostgres();
  });
  beforeEach(async () => {
    await db.seed(`CREATE TABLE notes (id serial, at timestamptz DEFAULT now());
      INSERT INTO notes VALUES (DEFAULT), (DEFAULT)`);
    return endSleepers;
  });
  afterAll(() => db.stop());
  return {
    get db() {
      return db;
    },
    countSleepers,
    endSleepers,
    dump: () => dumpOf(db.url),
    nextCheck: (url = db.url) => refusalOf({ db: postgres(url) }),
    start: (mode: string, ...statements: readonly string[]) =>
      startSlowCheck([db.url, mode, ...statements], async () => (await countSleepers()) > 0),
    /** Starts a slow statement that belongs to no check, beside the one of a check. */
    async startBystander() {
      const client = new pg.Client(db.url).on('error', () => undefined);
      await client.connect();
      onTestFinished(() => client.end());
      client.query(SLEEP).catch(() => undefined);
      await expect.poll(countSleepers, PATIENTLY).toBe(2);
    },
  };
}

/** Gives each test of a suite a string `seed`, and a set whose order changes when it is restored. */
export function seededRedis() {
  let server: RedisServer;
  const command = (line: string) => server.command('-n', '3', ...line.split(' ')).trim();
  const urlOf = (database: number) =>
    `redis://ann:${encodeURIComponent(PASSWORD)}@127.0.0.1:${server.port}/${database}`;
  beforeAll(async () => {
    server = await redisServer({ appendonly: 'no', save: '', 'enable-debug-command': 'local' });
    command(`ACL SETUSER ann on >${PASSWORD} ~* &* +@all`);
  });
  beforeEach(() => {
    command('FLUSHALL');
    command('CONFIG RESETSTAT');
    command('MSET holds:test 1 seed precious');
    command(`SADD members ${Array.from({ length: 200 }, (_, index) => `m${index}`).join(' ')}`);
  });
  afterAll(endServers);
  return {
    command,
    nextCheck: (database = 3) => refusalOf({ cache: redis(urlOf(database)) }),
    async killAfter(...requests: readonly string[]) {
      const hasStalled = () => command('INFO commandstats').includes('cmdstat_strlen');
      const words = [urlOf(3), 'backup', ...requests, 'STRLEN seed'];
      await (await startSlowCheck(words, hasStalled)).killWithWatchdog();
    },
  };
}
