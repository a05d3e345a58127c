/** The verdicts of whole checks whose SQL reads the clock in unusual ways, or runs several queries in a function. */

import pg from 'pg';
import postgresJs from 'postgres';
import { test as anyTest, expect, onTestFinished } from 'vitest';
import { type PostgresOptions, postgres } from '../../../checker/async/servers/server.ts';
import { missingPostgres } from '../../support/servers.ts';
import { checkSituation, each, PUNCTUAL, type Situation, sleep } from '../reexecution/setup.ts';
import { HOUR, serverOfFile } from './readings.ts';

const test = anyTest.skipIf(missingPostgres);
const server = serverOfFile();

const LEFT_OUT = ['UNTESTED', 'expiry-not-explored'];

/** Seeds the database, and returns a pool together with a function that gives the verdict and the codes of a check. */
async function seeded(schema: string) {
  const { url, seed } = server();
  await seed(schema);
  postgres(url);
  const pool = new pg.Pool({ connectionString: url });
  onTestFinished(() => pool.end());
  async function verdictOf(situation: Omit<Situation, 'world'>, options?: PostgresOptions) {
    const world = { db: postgres(url, options) };
    const result = await checkSituation({ world, set: { preemptions: 2 }, ...situation });
    return [result.verdict, ...new Set(result.diagnostics.map(({ code }) => code))];
  }
  return { pool, verdictOf };
}

test.each([
  ['now()', [], ['VIOLATED']],
  [`('now'::text)::timestamptz`, [], ['VIOLATED']],
  [`'now()'`, [], LEFT_OUT],
  ['$1', ['now'], LEFT_OUT],
  ['$1', ['today'], LEFT_OUT],
])(
  'a lease without fencing that compares with %s %j does not hold',
  async (now, values, verdict) => {
    const { pool, verdictOf } = await seeded(
      `CREATE TABLE jobs AS SELECT timestamptz '2000-01-01' AS until, 0 AS done`,
    );
    const claim = `UPDATE jobs SET until = now() + interval '1 minute' WHERE done = 0 AND until < ${now}`;
    const tasks = each('ann bob', async () => {
      const { rowCount } = await pool.query(claim, values);
      if (rowCount) await pool.query('UPDATE jobs SET done = done + 1');
    });
    const end: Situation['end'] = ({ db }) => db.jobs.every(({ done }) => done <= 1);
    expect(await verdictOf({ tasks, end })).toEqual(verdict);
  },
);

test.each(['now()', `('now'::text)::timestamp(6) with time zone`])(
  'inserts of the word "today" beside a default of %s hold',
  async (time) => {
    const { pool, verdictOf } = await seeded(
      `CREATE TABLE events (label text CHECK (label IN ('today', 'later')), at timestamptz DEFAULT ${time})`,
    );
    const insert = async () => void (await pool.query('INSERT INTO events VALUES ($1)', ['today']));
    const end = async () =>
      (await pool.query(`SELECT FROM events WHERE label = 'today'`)).rowCount === 2;
    expect(await verdictOf({ tasks: each('ann bob', insert), end })).toEqual(['HOLDS']);
  },
);

test('a view over one table hides an expired row', async () => {
  const { pool, verdictOf } = await seeded(
    'CREATE TABLE sessions (until timestamptz); CREATE VIEW live AS SELECT * FROM sessions WHERE until > now()',
  );
  async function ann() {
    await pool.query(`INSERT INTO sessions VALUES (now() + interval '15 minutes')`);
    await sleep(HOUR);
    return (await pool.query('TABLE live')).rowCount;
  }
  const end: Situation['end'] = ({ ann }) => ann.result === 0;
  expect(await verdictOf({ tasks: { ann }, end, set: PUNCTUAL })).toEqual(['HOLDS']);
});

test('the real clock is noticed in atEnd, in postgres.js and in a statement that reset prepares', async () => {
  const { pool, verdictOf } = await seeded('CREATE TABLE events (label text, at timestamptz)');
  const sql = postgresJs(server().url, { max: 1 });
  onTestFinished(() => sql.end());
  const later = (send: () => Promise<unknown>) => ({
    tasks: { ann: async () => void (await sleep(HOUR).then(send)) },
    set: PUNCTUAL,
  });
  const end = () => pool.query('SELECT FROM events WHERE at < $1', ['now']).then(() => true);
  const label = later(() => sql`SELECT FROM events WHERE label = ${'today'}`);
  const cast = later(() => sql`SELECT ${'today'}::text::date`);
  const reset = () => sql.unsafe('DEALLOCATE ALL; PREPARE present AS SELECT now()');
  const execute = later(() => sql.unsafe('EXECUTE present'));
  expect(await verdictOf(label)).toEqual(['HOLDS']);
  expect(await verdictOf({ ...label, end })).toEqual(LEFT_OUT);
  expect(await verdictOf(cast)).toEqual(LEFT_OUT);
  expect(await verdictOf(execute, { reset })).toEqual(LEFT_OUT);
});

test('a function that reads twice is UNTESTED until that is accepted', async () => {
  const { pool, verdictOf } = await seeded(`CREATE TABLE accounts (id int, balance int);
    INSERT INTO accounts VALUES (1, 100), (2, 0);
    CREATE FUNCTION total() RETURNS int LANGUAGE plpgsql AS $$ DECLARE a int; b int; BEGIN
      SELECT balance INTO a FROM accounts WHERE id = 1;
      SELECT balance INTO b FROM accounts WHERE id = 2;
      RETURN a + b; END $$`);
  const transfer = 'UPDATE accounts SET balance = balance + CASE id WHEN 1 THEN -30 ELSE 30 END';
  const tasks = {
    ann: async () => (await pool.query('SELECT total()')).rows[0].total,
    bob: async () => void (await pool.query(transfer)),
  };
  const end: Situation['end'] = ({ ann }) => ann.result === 100;
  const accept = { 'compound-request: select total ( )': 'the total is approximate' };
  expect(await verdictOf({ tasks, end })).toEqual(['UNTESTED', 'compound-request']);
  expect(await verdictOf({ tasks, end, accept })).toEqual(['HOLDS', 'compound-request']);
});
