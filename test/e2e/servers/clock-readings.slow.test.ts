/** Each reading of PostgreSQL's clock follows virtual time or leaves its execution out, and nothing else does either. */

import { test as anyTest, expect } from 'vitest';
import { missingPostgres } from '../../support/servers.ts';
import { dumpOf } from './dumps.ts';
import {
  HOUR,
  type Outcome,
  outcomesOf,
  type Statements,
  serverOfFile,
  unlike,
} from './readings.ts';

const test = anyTest.skipIf(missingPostgres);
const db = serverOfFile();

const LEFT_OUT = ['expiry-not-explored'];
const TWO_DAYS = 48 * HOUR;

const SCHEMA = `CREATE TYPE bucket AS ENUM ('today', 'later'); CREATE DOMAIN stamp AS timestamptz;
  CREATE TABLE jobs (until timestamptz); INSERT INTO jobs VALUES ('2000-01-01');
  CREATE TABLE todos (label text DEFAULT 'now' CHECK (label <> 'yesterday'), bucket bucket DEFAULT 'today',
    tags varchar[], data jsonb, at timestamptz DEFAULT now(), state_change int);`;

const returning = (name: string, body: string) =>
  `CREATE FUNCTION ${name} RETURNS timestamptz LANGUAGE plpgsql AS $$ DECLARE today timestamptz; BEGIN ${body}; END $$;`;

/** Expects that each statement returns a time that is `elapsed` ahead, give or take the rounding to a date. */
async function expectVirtual(statements: Statements, elapsed = TWO_DAYS): Promise<void> {
  const outcomes = await outcomesOf(db(), statements, { elapsed });
  const isAhead = ({ value }: Outcome) =>
    Math.abs(Number(value) - Date.now() - elapsed) < 25 * HOUR;
  expect(outcomes.filter((outcome) => !isAhead(outcome))).toEqual([]);
  expect(unlike(outcomes, [])).toEqual([]);
}

test('a value or a call that reads the real clock leaves the execution out', async () => {
  await db().seed(`${SCHEMA}
    ${returning('literal()', `RETURN 'today 00:00'`)}
    ${returning('parsed(value text)', 'RETURN value::timestamptz')}
    ${returning('built()', `EXECUTE 'SELECT ''' || 1 || ''' > '''', now()'; RETURN NULL`)}
    CREATE VIEW due AS SELECT coalesce(label, 'tomorrow')::date FROM todos`);
  const expired = (time: string) => `SELECT FROM jobs WHERE until < ${time}`;
  const statements: Statements = [
    ...[`'now()'`, `' NOW '`, `'today 00:00'`, `'10:00 pm Tomorrow Europe/Berlin'`].map(expired),
    ...[`E'now'`, '$$now$$', `timestamp 'yesterday'`, `date('now')`, `'now'::stamp`].map(expired),
    ...[`ANY ('{2000-01-01,now}')`, `'today'::text::date`, `(SELECT 'now')::date`].map(expired),
    ...['literal()', `parsed('now')`, 'built()', 'pg_postmaster_start_time()'].map(expired),
    ...['now', 'NOW()', 'today', 'tomorrow 12:00+02'].map(
      (value) => [expired('$1'), value] as const,
    ),
    [expired('CAST($1::text AS timestamp with time zone)'), 'now'],
    [expired(`($1::json ->> 'at')::timestamptz`), { at: 'now' }],
    [`SELECT FROM todos WHERE bucket = $1 AND state_change = $2 AND at < $3`, 'today', 1, 'today'],
    `SELECT FROM jobs WHERE until <@ '[2000-01-01,now)'::tstzrange`,
    `WITH given AS (SELECT 'now' AS time) SELECT FROM jobs, given WHERE until < time::timestamptz`,
    `SET LOCAL jit = off; ${expired(`'now'`)}`,
    `SELECT age(date_trunc('day', max(until))) FROM jobs`,
    `SELECT pg_catalog . "age" /* , */ ((ARRAY[until, until])[1]) FROM jobs`,
    'SELECT xact_start FROM pg_stat_activity',
    'SELECT a.* FROM pg_stat_activity a',
    'TABLE due',
    'EXECUTE early',
    `EXECUTE given ('now')`,
  ];
  const before = `PREPARE early AS SELECT now()`;
  const outcomes = await outcomesOf(db(), [`PREPARE given AS ${expired('$1')}`, ...statements], {
    before,
  });
  expect(unlike(outcomes.slice(1), LEFT_OUT)).toEqual([]);
});

test('the same words as text are no readings, and neither is other everyday SQL', async () => {
  await db().seed(`${SCHEMA}
    ${returning('noted()', `RAISE NOTICE 'now %, or today', 1; PERFORM 1, today, 'today'::text; RETURN today`)}
    CREATE FUNCTION add(label text) RETURNS void LANGUAGE sql AS 'INSERT INTO todos VALUES (label)';
    CREATE VIEW days AS SELECT CASE WHEN at::date = current_date THEN 'today' END FROM todos WHERE label IN ('now', 'x')`);
  const statements: Statements = [
    'INSERT INTO todos DEFAULT VALUES',
    `INSERT INTO todos VALUES ('today', 'today', '{now}', '{"due": "tomorrow"}', now()::date)`,
    [
      `INSERT INTO todos VALUES ($1, $2, $3, $4, $5::timestamptz)`,
      'now',
      'today',
      ['today'],
      { due: 'now' },
      new Date(0),
    ],
    [
      `UPDATE todos SET label = $1 WHERE label = ANY ($2) AND date(at) <= current_date`,
      'Today',
      ['now'],
    ],
    [
      `SELECT FROM todos WHERE label ILIKE $1 AND CAST(at AS date) > $2 LIMIT $3`,
      'today',
      '2000-01-01',
      1,
    ],
    `SELECT CASE WHEN at::date = current_date THEN 'today' END FROM todos GROUP BY CASE WHEN at::date = current_date THEN 'today' END`,
    `SELECT to_char(at, 'YYYY') AS date FROM todos WHERE label = 'today' AND at > '2000-01-01'::date`,
    `BEGIN; DELETE FROM todos WHERE bucket = 'today'; COMMIT`,
    `SELECT 'Call me today', 'timeofday()' /* /* age(at) */ timeofday() */ -- 'now'::date`,
    `NOTIFY todos, 'today'`,
    `SELECT age(now(), date_trunc('day', max(at))), max(state_change) FROM todos`,
    'SELECT count(*) FROM pg_stat_activity WHERE pid = pg_backend_pid()',
    ...[`SELECT noted(), add('today')`, 'TABLE days', 'EXECUTE early'],
  ];
  const before = 'PREPARE early AS TABLE jobs';
  expect(unlike(await outcomesOf(db(), statements, { before }), [])).toEqual([]);
});

test("readings follow virtual time behind comments, in TypeORM's defaults and in views", async () => {
  await db().seed(`CREATE TABLE notes (a timestamptz DEFAULT ('now'::text)::timestamp(6) with time zone,
      b date DEFAULT ('now'::text)::date, c timestamp DEFAULT ('now'::text)::timestamp without time zone,
      d timetz DEFAULT ('now'::text)::time with time zone, e time(3) DEFAULT ('now'::text)::time(3));
    CREATE VIEW live WITH (security_barrier) AS SELECT a, now() FROM notes WHERE a > now() - interval '1 hour'`);
  const before = dumpOf(db().url);
  await expectVirtual([
    `SELECT /* a /* nested */ comment's end */ now(), 'text'`,
    `SELECT "pg_catalog" . "now" ( /* the end */ ) -- it's`,
    `SELECT CURRENT_TIMESTAMP /**/ (3) WHERE $é$'$é$ <> '' AND now() > '2000-01-01'`,
    `SELECT 'now'::text::timestamptz`,
    ...['a', 'b', 'c', 'b + d', 'b + e'].map(
      (time) => `INSERT INTO notes DEFAULT VALUES RETURNING ${time}`,
    ),
    'SELECT now FROM live',
    'PREPARE late AS SELECT now(); EXECUTE late',
  ]);
  expect(dumpOf(db().url)).toBe(before);
});

test('the clock can be a century ahead', async () => {
  await db().seed('');
  await expectVirtual(['SELECT now()', 'SELECT clock_timestamp()'], 36_500 * 24 * HOUR + 1);
});

test("uuidv7() follows virtual time, whether it is the server's function or the user's", async () => {
  const [{ own } = {}] = await db().sql(
    'app_test',
    `SELECT to_regprocedure('uuidv7()') IS NULL AS own`,
  );
  const substitute = `CREATE FUNCTION uuidv7() RETURNS uuid RETURN
    rpad(lpad(to_hex((1000 * extract(epoch FROM clock_timestamp()))::int8), 12, '0'), 32, '7')::uuid`;
  await db().seed(`${own ? substitute : ''}; CREATE TABLE leases (id uuid DEFAULT uuidv7())`);
  const timeOf = (id: string) => `('x' || left(replace(${id}::text, '-', ''), 12))::bit(48)::int8`;
  const before = dumpOf(db().url);
  await expectVirtual([
    `SELECT ${timeOf('uuidv7()')}`,
    `INSERT INTO leases DEFAULT VALUES RETURNING ${timeOf('id')}`,
  ]);
  expect(dumpOf(db().url)).toBe(before);
  if (!own)
    expect(unlike(await outcomesOf(db(), [`SELECT uuidv7('1 hour')`]), LEFT_OUT)).toEqual([]);
});
