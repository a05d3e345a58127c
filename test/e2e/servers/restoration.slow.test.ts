import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import pg from 'pg';
import { afterAll, test as anyTest, beforeAll, expect, vi } from 'vitest';
import { postgres } from '../../../checker/async/servers/server.ts';
import { missingPostgres, postgresProgram } from '../../support/servers.ts';
import { backupFolder } from './backup-folder.ts';
import { ByHand, refusalOf } from './by-hand.ts';
import { dumpOf, load } from './dumps.ts';
import { needsSuperuser, type TestPostgres, testPostgres } from './test-postgres.ts';

const test = anyTest.skipIf(missingPostgres);
const testAsOwner = anyTest.skipIf(missingPostgres ?? needsSuperuser);

let db: TestPostgres;
const folder = backupFolder();

beforeAll(async () => {
  db = await testPostgres();
  await db.createOwner();
});
afterAll(() => db.stop());

const ACCOUNTS = `CREATE TABLE accounts (id serial PRIMARY KEY, balance int); INSERT INTO accounts (balance) VALUES (100), (100)`;
const HAND_OVER = 'GRANT USAGE ON SCHEMA public TO owner; ALTER TABLE accounts OWNER TO owner';
/** Objects that Holds does not restore. */
const UNSAVED = `CREATE TYPE mood AS ENUM ('glad'); CREATE MATERIALIZED VIEW total AS SELECT sum(balance) FROM accounts;
  CREATE FUNCTION recount() RETURNS void LANGUAGE plpgsql AS 'BEGIN REFRESH MATERIALIZED VIEW total; END';
  SELECT lo_unlink(oid) FROM pg_largeobject_metadata; SELECT lo_from_bytea(7, 'seed');
  CREATE EXTENSION tcn; CREATE TABLE queue AS SELECT 'seed' AS body; ALTER EXTENSION tcn ADD TABLE queue`;
const { backups } = folder;
const fileIn = (message: string) => /^psql .* -f (\S+)/m.exec(message)?.[1] ?? 'no file';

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

test('rows that cannot be put back stay in a file, which a later check names', async () => {
  await renew();
  const before = await seeded(EXPIRING);
  const message = await check(`DELETE FROM accounts; DELETE FROM offers; ${EXPIRE}`);
  expect(message).toContain('could not restore offers (new row for relation "offers" violates');
  expect(await db.sql('app_test', 'TABLE accounts')).toHaveLength(2);
  expect(fileIn(await check('DELETE FROM accounts'))).toBe(fileIn(message));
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
    // Holds redefines what reads the clock, and must undo that too.
    const before = await seeded(`${EXPIRING}; CREATE TABLE events (at timestamptz DEFAULT now())`);
    expect(await cutShort('DELETE FROM accounts; DELETE FROM offers', ending)).toBe('');
    expect([dumpOf(db.url), backups()]).toEqual([before, []]);
    const message = await cutShort(`DELETE FROM accounts; DELETE FROM offers; ${EXPIRE}`, ending);
    expect(await db.sql('app_test', 'TABLE accounts')).toHaveLength(2);
    await renew();
    load(db.url, fileIn(message));
    expect(dumpOf(db.url)).toBe(before);
  },
);

test.each([
  ['CREATE TABLE more ()', 'table public.more, type public.more, type public.more[]'],
  [
    'ALTER TABLE accounts ALTER balance SET DEFAULT 5',
    'table public.accounts, default value for public.accounts.balance',
  ],
  ['ALTER TABLE accounts ENABLE ROW LEVEL SECURITY', 'table public.accounts'],
  ['GRANT SELECT ON accounts TO PUBLIC', 'table public.accounts'],
  [`COMMENT ON COLUMN accounts.id IS 'key'`, 'table public.accounts'],
  [`ALTER TYPE mood ADD VALUE 'sad'`, 'type public.mood'],
  ['ALTER SEQUENCE accounts_id_seq INCREMENT 2', 'sequence public.accounts_id_seq'],
  ['ALTER FUNCTION recount SECURITY DEFINER', 'function public.recount()'],
  ['SELECT recount()', 'materialized view public.total'],
  [`SELECT lo_put(7, 0, 'lost')`, 'large object 7'],
  ['DELETE FROM queue', 'table public.queue'],
])('%s is reported, and the other rows are restored', async (sql, names) => {
  await db.seed(`${ACCOUNTS}; ${UNSAVED}`);
  const message = await check(`UPDATE accounts SET balance = 1; ${sql}`);
  expect(message).toContain(`which Holds cannot undo: ${names}. Run migrations`);
  expect(await db.sql('app_test', 'SELECT sum(balance) FROM accounts')).toEqual([{ sum: '200' }]);
  expect(backups()).toEqual([]);
});

test('defaults, views and functions that read the clock are as before', async () => {
  const before = await seeded(`CREATE TABLE events (at timestamptz DEFAULT now());
    CREATE VIEW recent AS SELECT FROM events WHERE at <= now();
    CREATE FUNCTION stamp() RETURNS timestamptz LANGUAGE sql AS 'SELECT now()'`);
  const sql = 'INSERT INTO events DEFAULT VALUES';
  expect([await check(sql), dumpOf(db.url)]).toEqual(['accepted', before]);
});

test('temporary objects and maintenance are no change of the schema', async () => {
  const before = await seeded(UNSAVED);
  const sql = `CREATE TEMP TABLE scratch (id serial PRIMARY KEY, note text DEFAULT '' CHECK (note <> 'x'));
    SELECT recount(); TRUNCATE accounts RESTART IDENTITY; REINDEX TABLE accounts; ANALYZE`;
  expect([await check(sql), dumpOf(db.url)]).toEqual(['accepted', before]);
});

test.each([
  [
    'DROP TABLE accounts',
    'CREATE SEQUENCE accounts_id_seq; CREATE TABLE accounts (id int, balance int)',
  ],
  ['ALTER TABLE accounts DROP balance', 'ALTER TABLE accounts ADD balance int'],
])('after %s, the rows are in a file', async (sql, repair) => {
  await db.seed(ACCOUNTS);
  const rows = await db.sql('app_test', 'TABLE accounts');
  const message = await check(sql);
  expect(message).toMatch(/cannot undo: table public.accounts.* could not restore accounts \(/);
  await db.sql('app_test', repair);
  load(db.url, fileIn(message));
  expect(await db.sql('app_test', 'TABLE accounts')).toEqual(rows);
});

testAsOwner('rows that a policy hides from their owner are left alone', async () => {
  const before = await seeded(
    `${HAND_OVER}; ALTER TABLE accounts ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY`,
  );
  expect(await check('SELECT 1', db.urlOf('app_test', 'owner'))).toContain('row-level security');
  expect(dumpOf(db.url)).toBe(before);
});

testAsOwner('a table that refers to a changed one has its rows in the next execution', async () => {
  await db.seed(`${ACCOUNTS}; CREATE TABLE cards (account int REFERENCES accounts); INSERT INTO cards VALUES (1);
    ${HAND_OVER}; ALTER TABLE cards OWNER TO owner`);
  await ByHand.run({ db: postgres(db.urlOf('app_test', 'owner')) }, async ({ servers }) => {
    execFileSync(postgresProgram('psql'), [db.url, '-c', 'UPDATE accounts SET balance = 1']);
    await servers.restore();
    expect(await servers.readData()).toMatchObject({ db: { cards: [{ account: 1 }] } });
  });
});

test.for([
  ['postgres', ''],
  ['postgres', 'ANALYZE'],
  ['owner', ''],
  ['owner', 'ANALYZE'],
])('plans stay as they are for the role %s, after "%s"', async ([role, maintenance], { skip }) => {
  skip(role === 'owner' && needsSuperuser);
  await db.seed(`${ACCOUNTS}; CREATE TABLE cards (account int REFERENCES accounts); INSERT INTO cards VALUES (1);
    ${HAND_OVER}; ALTER TABLE cards OWNER TO owner; ${maintenance}`);
  const plans = () => db.sql('app_test', 'EXPLAIN SELECT FROM accounts, cards WHERE id = 1');
  const before = [await plans(), dumpOf(db.url)];
  expect(await check('UPDATE accounts SET balance = 1', db.urlOf('app_test', role))).toBe(
    'accepted',
  );
  expect([await plans(), dumpOf(db.url)]).toEqual(before);
});

test.each(['soft\u00adhyphen', 'no\u1680break', '\ufb01ne', '\ufb01ne\u0007', '\ufb01ne😀'])(
  'Holds logs in with the password %j',
  async (password) => {
    await db.sql(
      'postgres',
      `DROP ROLE IF EXISTS unusual; CREATE ROLE unusual LOGIN SUPERUSER PASSWORD '${password}'`,
    );
    await db.seed('');
    expect(await refusalOf({ db: postgres(db.urlOf('app_test', 'unusual', password)) })).toBe(
      'accepted',
    );
  },
);
