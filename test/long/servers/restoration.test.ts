import { join } from 'node:path';
import pg from 'pg';
import { afterAll, test as anyTest, beforeAll, expect, vi } from 'vitest';
import { postgres } from '../../../checker/systems/programs/servers/server.ts';
import { missingPostgres } from '../../servers.ts';
import { backupFolder } from './backup-folder.ts';
import { refusalOf } from './by-hand.ts';
import { dumpOf, load } from './dumps.ts';
import { type TestPostgres, testPostgres } from './test-postgres.ts';

const test = anyTest.skipIf(missingPostgres);

let db: TestPostgres;
const folder = backupFolder();

beforeAll(async () => {
  db = await testPostgres();
});
afterAll(() => db.stop());

const ACCOUNTS = `CREATE TABLE accounts (id serial PRIMARY KEY, balance int); INSERT INTO accounts (balance) VALUES (100), (100)`;
const { backups } = folder;
const fileIn = (message: string) => /psql YOUR_URL -f (\S+)/.exec(message)?.[1] ?? 'no file';

/** Seeds the database, and returns its dump. */
async function seeded(sql: string): Promise<string> {
  await db.seed(`${ACCOUNTS}; ${sql}`);
  return dumpOf(db.url);
}

/** Returns "accepted", or the message with which a task that sends this SQL is rejected. */
async function check(sql: string, url = db.url): Promise<string> {
  const client = new pg.Client(url).on('error', () => undefined);
  await client.connect();
  return refusalOf({ db: postgres(url) }, () => client.query(sql)).finally(() => void client.end());
}

/** A constraint that the row satisfies until `EXPIRE` is sent, like one with now() that expires during a check. */
const EXPIRING = `CREATE TABLE offers (note text); INSERT INTO offers VALUES (E'it''s\\n\\\\ :here'), (NULL);
  CREATE FUNCTION is_open() RETURNS boolean LANGUAGE sql AS $$ SELECT shobj_description(oid, 'pg_database') IS NULL FROM pg_database WHERE datname = 'postgres' $$;
  ALTER TABLE offers ADD CONSTRAINT fresh CHECK (is_open())`;
const EXPIRE = `COMMENT ON DATABASE postgres IS 'expired'`;
const renew = () => db.sql('postgres', 'COMMENT ON DATABASE postgres IS NULL');

test.each([
  [
    'a NOT VALID constraint',
    'CREATE TABLE legacy AS SELECT -1 AS n; ALTER TABLE legacy ADD CHECK (n > 0) NOT VALID',
    'this failed: new row for relation "legacy" violates check constraint "legacy_n_check"',
  ],
  [
    'a constraint that has expired',
    `CREATE TABLE offers (until timestamptz CHECK (until >= now())); INSERT INTO offers VALUES (now())`,
    'violates check constraint "offers_until_check"',
  ],
  [
    'a generated column whose function has changed',
    `CREATE FUNCTION tax(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT 1';
    CREATE TABLE prices (net int, tax int GENERATED ALWAYS AS (tax(net)) STORED); INSERT INTO prices VALUES (5);
    CREATE OR REPLACE FUNCTION tax(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT 2'`,
    'the rows of prices came back changed',
  ],
])('a database with %s is rejected, and no row is rewritten', async (_, sql, reason) => {
  const before = await seeded(sql);
  const versions = () => db.sql('app_test', 'SELECT xmin::text, ctid FROM accounts');
  const untouched = await versions();
  const message = await check('DELETE FROM accounts');
  expect(message).toContain(reason);
  expect(message).toContain('The database is unchanged.');
  expect([dumpOf(db.url), await versions(), backups()]).toEqual([before, untouched, []]);
});

test('triggers and rules that are always enabled do not fire during the restoration', async () => {
  const before = await seeded(`CREATE TABLE log (id serial);
    CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO log DEFAULT VALUES; RETURN NULL; END';
    CREATE TRIGGER note AFTER INSERT OR DELETE ON accounts EXECUTE FUNCTION note();
    CREATE RULE keep AS ON DELETE TO accounts DO INSTEAD NOTHING;
    ALTER TABLE accounts ENABLE ALWAYS TRIGGER note, ENABLE REPLICA RULE keep`);
  expect(await check('DELETE FROM accounts')).toBe('accepted');
  expect([dumpOf(db.url), backups()]).toEqual([before, []]);
});

test('rows that cannot be put back stay in a file, which a later check leaves alone', async () => {
  await renew();
  const before = await seeded(EXPIRING);
  const message = await check(`DELETE FROM accounts; DELETE FROM offers; ${EXPIRE}`);
  expect(message).toContain('could not restore offers (new row for relation "offers" violates');
  expect(await db.sql('app_test', 'TABLE accounts')).toHaveLength(2);
  expect(await check('DELETE FROM accounts')).toBe('accepted');
  await renew();
  load(db.url, fileIn(message));
  expect(dumpOf(db.url)).toBe(before);
});

test('the rows survive the loss of the connection that holds their copies', async () => {
  const before = await seeded('');
  const message = await check(`DELETE FROM accounts; COMMIT;
    SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE application_name = 'holds'`);
  expect(message).toContain('lost its connection');
  load(db.url, fileIn(message));
  expect(dumpOf(db.url)).toBe(before);
});

test('a database is left alone if the copy cannot be written', async () => {
  const before = await seeded('');
  vi.stubEnv('TMPDIR', join(folder.path, 'missing'));
  expect(await check('DELETE FROM accounts')).toContain('Set TMPDIR to a writable folder.');
  expect(dumpOf(db.url)).toBe(before);
});

const cutShort = (sql: string, signal: string) => folder.cutShort(db.url, sql, signal);

test.each(['SIGINT', 'SIGKILL'])(
  'after %s, the file stays only if it is needed',
  async (ending) => {
    await renew();
    const before = await seeded(EXPIRING);
    expect(await cutShort('DELETE FROM accounts; DELETE FROM offers', ending)).toBe('');
    expect([dumpOf(db.url), backups()]).toEqual([before, []]);
    const message = await cutShort(`DELETE FROM accounts; DELETE FROM offers; ${EXPIRE}`, ending);
    expect(await db.sql('app_test', 'TABLE accounts')).toHaveLength(2);
    await renew();
    load(db.url, fileIn(message));
    expect(dumpOf(db.url)).toBe(before);
  },
);
