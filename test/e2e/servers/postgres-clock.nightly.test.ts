/** PostgreSQL's clock follows virtual time, and the schema is the same afterwards. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import { text } from 'node:stream/consumers';
import { sql as drizzleSql } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/node-postgres';
import pg from 'pg';
import postgresJs from 'postgres';
import { afterAll, test as anyTest, beforeAll, describe, expect, onTestFinished } from 'vitest';
import { type PostgresOptions, postgres } from '../../../checker/async/servers/server.ts';
import { missingPostgres } from '../../support/servers.ts';
import { backupFolder } from './backup-folder.ts';
import { ByHand } from './by-hand.ts';
import { dumpOf } from './dumps.ts';
import { PASSWORD, type TestPostgres, testPostgres } from './test-postgres.ts';

const test = anyTest.skipIf(missingPostgres);
const USUAL_FOLDER = tmpdir();
const folder = backupFolder();
const HOUR = 3_600_000;

let db: TestPostgres;
beforeAll(async () => {
  if (missingPostgres) return;
  db = await testPostgres();
  await db.sql('postgres', `CREATE ROLE guest LOGIN PASSWORD '${PASSWORD}'`);
});
afterAll(() => db?.stop());

const EVENTS = 'CREATE TABLE events (id int, at timestamptz DEFAULT now())';
const STAMP = 'INSERT INTO events DEFAULT VALUES RETURNING at';

/** Every kind of definition that Holds redefines, with what a careless redefinition would lose. */
const SCHEMA = `${EVENTS}; COMMENT ON COLUMN events.at IS 'from now()';
  CREATE DOMAIN stamp AS timestamptz DEFAULT now();
  CREATE TABLE "Many stamps" (a timestamp(3) DEFAULT CURRENT_TIMESTAMP(3), b stamp, c timestamptz, "now" text DEFAULT 'now()',
    d float DEFAULT extract(epoch FROM clock_timestamp()), e date DEFAULT current_date, f time DEFAULT localtime, g timetz DEFAULT current_time(1));
  CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN -- create a stamp
    IF NOW ( ) > '2000-01-01' THEN new.c := pg_catalog.now(); END IF; RETURN new; END $$;
  CREATE TRIGGER touch BEFORE INSERT ON "Many stamps" FOR EACH ROW EXECUTE FUNCTION touch();
  CREATE TABLE parts (at timestamptz DEFAULT now()) PARTITION BY RANGE (at); CREATE TABLE part PARTITION OF parts DEFAULT;
  CREATE VIEW recent WITH (security_barrier) AS SELECT *, now() FROM events WHERE at <= now() WITH CHECK OPTION;
  CREATE VIEW present AS SELECT at FROM statement_timestamp() at;
  CREATE FUNCTION given(at timestamptz DEFAULT now()) RETURNS timestamptz LANGUAGE sql SECURITY DEFINER SET search_path = '' AS 'SELECT least(at, now())';
  REVOKE ALL ON FUNCTION given FROM PUBLIC; COMMENT ON FUNCTION given IS 'kept'; ALTER FUNCTION given OWNER TO guest;
  CREATE FUNCTION atomic() RETURNS timestamptz BEGIN ATOMIC SELECT 1; SELECT localtimestamp; END;
  CREATE TABLE offers AS SELECT now() + interval '1 hour' AS until; ALTER TABLE offers ENABLE ROW LEVEL SECURITY;
  CREATE POLICY expired ON offers TO guest USING (until < now()) WITH CHECK (until < now());
  GRANT USAGE ON SCHEMA public TO guest; GRANT SELECT ON offers TO guest`;

/** Seeds the database, and returns its dump. */
async function seeded(sql: string): Promise<string> {
  await db.seed(sql);
  return dumpOf(db.url);
}

const isMarked = (): boolean => dumpOf(db.url).includes('holds.');

/** The number of whole hours by which a time is ahead of the real clock. */
const hoursAhead = (time: unknown): number =>
  Math.round((new Date(time instanceof Date ? time : String(time)).getTime() - Date.now()) / HOUR) +
  0;

/** A connection whose function returns the first value of a statement's result. */
async function connect(url = db.url) {
  const client = new pg.Client({ connectionString: url, options: '-c TimeZone=UTC' });
  await client.on('error', () => undefined).connect();
  onTestFinished(() => client.end());
  return async (text: string, name?: string): Promise<unknown> => {
    const results = await client.query({ text, rowMode: 'array', ...(name ? { name } : {}) });
    return [results].flat().at(-1)?.rows[0]?.[0];
  };
}

/** Runs code as a task to its end, and returns its result. */
async function run(hand: ByHand, code: () => unknown): Promise<unknown> {
  const task = hand.start('ann', code);
  const isReady = () => hand.servers.connections.some(({ next }) => next);
  while (await hand.until(() => (task.outcome === undefined ? isReady() || undefined : false)))
    await hand.step(task);
  return task.outcome;
}

/** Runs `use` in a check in which two hours have passed. */
function twoHoursLater<Result>(
  use: (hand: ByHand) => Promise<Result>,
  { url = db.url, ...options }: PostgresOptions & { readonly url?: string } = {},
): Promise<Result> {
  return ByHand.run({ db: postgres(url, options) }, async (hand) => {
    await hand.servers.passTime(2 * HOUR);
    return use(hand);
  });
}

const subjectsOf = ({ servers }: ByHand): readonly string[] =>
  servers.findings.flatMap(({ code, subject }) => (code === 'expiry-not-explored' ? subject : []));

test('the clock is ahead in statements and definitions, and the schema and the session are as before', async () => {
  const before = await seeded(SCHEMA);
  const value = await connect();
  const statements = [
    ...['now()', 'transaction_timestamp()', 'clock_timestamp()', 'CURRENT_TIMESTAMP(0)']
      .concat('current_date + localtime', 'current_date + current_time', 'given()', 'atomic()')
      .map((reading) => `SELECT (${reading})::timestamptz`),
    'SELECT at FROM now() at',
    STAMP,
    ...[`a AT TIME ZONE 'UTC'`, 'b', 'c', 'to_timestamp(d)', '(e + f)::timestamptz', 'e + g'].map(
      (column) => `INSERT INTO "Many stamps" DEFAULT VALUES RETURNING ${column}`,
    ),
    'INSERT INTO parts DEFAULT VALUES RETURNING at',
    'INSERT INTO part DEFAULT VALUES RETURNING at',
    'SELECT at FROM recent',
    'TABLE present',
    `DO $$ BEGIN UPDATE events SET at = now() + '1 ms'; END $$; SELECT at FROM events`,
    'SET LOCAL ROLE guest; SELECT now() FROM offers',
  ];
  await twoHoursLater(async (hand) => {
    for (const statement of statements) {
      const { readings } = hand.servers.clock;
      const hours = hoursAhead(await run(hand, () => value(statement)));
      expect([statement, hours]).toEqual([statement, 2]);
      expect([statement, hand.servers.clock.readings]).toEqual([statement, readings + 1]);
    }
    expect([subjectsOf(hand), isMarked()]).toEqual([[], true]);
  });
  expect(dumpOf(db.url)).toBe(before);
  expect(await value(`SELECT current_setting('holds.transaction_offset')`)).toBe('');
});

test('the clock keeps the start of a transaction, and the names and types of columns', async () => {
  await db.seed('');
  const client = new pg.Client(db.url);
  await client.connect();
  onTestFinished(() => client.end());
  const select = () =>
    client.query(
      `SELECT now(), statement_timestamp(), localtimestamp(2), current_date, now()::date, 1 current_time, 'now() ' -- now()`,
    );
  const { fields } = await select();
  await twoHoursLater(async (hand) => {
    const hoursAfter = async (statement: string) => {
      await run(hand, () => client.query(statement));
      await hand.servers.passTime(HOUR);
      const times = () => client.query('SELECT now() AS a, statement_timestamp() AS b');
      return run(hand, async () => Object.values((await times()).rows[0]).map(hoursAhead));
    };
    expect(await run(hand, async () => (await select()).fields)).toEqual(fields);
    expect(await hoursAfter('BEGIN ISOLATION LEVEL REPEATABLE READ')).toEqual([2, 3]);
    expect(await hoursAfter('RESET ALL')).toEqual([2, 4]);
    expect(await hoursAfter('COMMIT AND CHAIN')).toEqual([4, 5]);
    expect(await hoursAfter('ROLLBACK')).toEqual([6, 6]);
  });
});

test('the clock is ahead in a write whose commit is deferred', async () => {
  await db.seed(EVENTS);
  const value = await connect();
  await twoHoursLater(async (hand) => {
    const ann = hand.start('ann', () => value(STAMP));
    await hand.step(ann, true);
    await hand.servers.passTime(HOUR);
    await hand.step(ann);
    expect(hoursAhead(await hand.outcomeOf(ann))).toBe(2);
  });
});

test('the clock is ahead for each client, also in statements that it has prepared earlier or in reset', async () => {
  await db.seed(EVENTS);
  const value = await connect();
  const sql = postgresJs(db.url, { max: 1 });
  const pool = new pg.Pool({ connectionString: db.url });
  onTestFinished(async () => void (await Promise.all([sql.end(), pool.end()])));
  const early = [
    () => value('SELECT now()', 'early'),
    async () => (await sql`SELECT now() + ${0} * interval '1 s' AS at`)[0]?.['at'],
  ];
  const ofReset = async () => (await sql`SELECT now() AS at, ${'reset'}::text`)[0]?.['at'];
  const late = [
    async () => (await sql.begin((tx) => tx`SELECT now() AS at, ${1}::int`))[0]?.['at'],
    async () =>
      (await drizzle(pool).execute(drizzleSql`SELECT now() AS at, ${1}::int`)).rows[0]?.['at'],
  ];
  for (const read of early) await read();
  const all = [...early, ofReset, ...late];
  for (const _ of ['first check', 'second check']) {
    const readAll = async (hand: ByHand) => {
      for (const read of all) expect(hoursAhead(await run(hand, read))).toBe(2);
      expect(subjectsOf(hand)).toEqual([]);
    };
    await twoHoursLater(readAll, { reset: ofReset });
    for (const read of all) expect(hoursAhead(await read())).toBe(0);
  }
});

test('the clock is never level with the date at which an execution began', async () => {
  await db.seed('');
  const value = await connect();
  await ByHand.run({ db: postgres(db.url) }, async (hand) => {
    const { clock } = hand.servers;
    const read = () => run(hand, () => value('SELECT now()'));
    await read();
    for (let execution = 0; execution < 20; execution++) {
      clock.beginExecution(Date.now());
      expect(Number(await read())).toBeGreaterThan(clock.startDate);
    }
  });
});

test('the clock is read by BEGIN only once a statement has read it', async () => {
  await db.seed(`${EVENTS}; CREATE TABLE notes (known text)`);
  const value = await connect();
  await twoHoursLater(async (hand) => {
    for (const statement of ['BEGIN', `INSERT INTO notes (known) VALUES ('')`, 'COMMIT'])
      await run(hand, () => value(statement));
    const { servers } = hand;
    const mustStartOver = () => servers.learnScripts(async () => {});
    expect([servers.clock.readings, await mustStartOver()]).toEqual([0, false]);
    for (const statement of [STAMP, 'BEGIN', 'COMMIT']) await run(hand, () => value(statement));
    expect([servers.clock.readings, await mustStartOver()]).toEqual([2, true]);
    expect(await mustStartOver()).toBe(false);
  });
});

test('the clock has expiries that do not depend on real time', async () => {
  await db.seed(`${EVENTS}; INSERT INTO events VALUES (1, now() + interval '3 hours'), (2, now())`);
  const value = await connect();
  await twoHoursLater(async (hand) => {
    await run(hand, () => value(`INSERT INTO events VALUES (3, now()), (4, now() + '1 minute')`));
    const [lease = 0, seeded = 0, ...others] = await hand.servers.readExpiries();
    expect([Math.round((lease - 2 * HOUR) / 60_000), lease % 1000, others]).toEqual([1, 499, []]);
    expect(Math.round(seeded / HOUR)).toBe(3);
    await hand.servers.passTime(lease + 1 - 2 * HOUR);
    expect(await run(hand, () => value('SELECT at < now() FROM events WHERE id = 4'))).toBe(true);
    expect(await hand.servers.readExpiries()).toEqual([seeded]);
  });
});

const TRIGGER = 'CREATE TRIGGER hook BEFORE INSERT ON events FOR EACH ROW';
const FUNCTION = 'CREATE FUNCTION f() RETURNS timestamptz LANGUAGE plpgsql AS';
test.each([
  [
    'constraint past on table events',
    `ALTER TABLE events ADD CONSTRAINT past CHECK (at <= now()); COMMENT ON CONSTRAINT past ON events IS 'kept'`,
    STAMP,
  ],
  [
    'constraint past_check',
    'CREATE DOMAIN past AS timestamptz CHECK (VALUE <= now()); ALTER TABLE events ADD seen past',
    STAMP,
  ],
  [
    'trigger hook on table events',
    `${TRIGGER} WHEN (new.at < now()) EXECUTE FUNCTION suppress_redundant_updates_trigger()`,
    STAMP,
  ],
  [
    'function moddatetime()',
    `CREATE EXTENSION moddatetime; ALTER TABLE events ADD UNIQUE (id);
      CREATE TABLE notes (id int REFERENCES events (id) ON DELETE SET NULL, at timestamptz);
      CREATE TRIGGER hook BEFORE UPDATE ON notes FOR EACH ROW EXECUTE FUNCTION moddatetime(at)`,
    'DELETE FROM events',
  ],
  [
    'function f()',
    `${FUNCTION} $$ BEGIN EXECUTE 'SELECT now()'; RETURN NULL; END $$`,
    'SELECT f()',
  ],
  [
    'function f()',
    `CREATE EXTENSION tcn; ${FUNCTION} 'BEGIN RETURN now(); END'; ALTER FUNCTION f DEPENDS ON EXTENSION tcn`,
    'SELECT f()',
  ],
  [
    // The server prints this default differently once it has parsed its own text.
    'default value for column id of table events',
    `ALTER TABLE events ALTER id SET DEFAULT (now()::varchar IN ('a'::varchar, 'b'::varchar))::int`,
    STAMP,
  ],
  ['the statement select timeofday ( )', '', 'SELECT timeofday()'],
  ['the statement select age ( at ) from events', '', 'SELECT age(at) FROM events'],
  ['the statement select ? : : date', '', `SELECT 'today'::date`],
  [
    'a write to events',
    '',
    `INSERT INTO events SELECT * FROM json_populate_record(NULL::events, '{"at": "now"}')`,
  ],
])('an execution is left out after %s', async (subject, schema, statement) => {
  const before = await seeded(`${EVENTS}; ${schema}`);
  const value = await connect();
  await ByHand.run({ db: postgres(db.url) }, async (hand) => {
    await run(hand, () => value(statement));
    await hand.servers.passTime(HOUR);
    await run(hand, () => value('SELECT now(), age(at, at) FROM events'));
    expect(hand.servers.clock.isContradicted).toBe(false);
    await run(hand, () => value(statement));
    expect([subjectsOf(hand), hand.servers.clock.isContradicted]).toEqual([[subject], true]);
  });
  expect(dumpOf(db.url)).toBe(before);
});

test('an execution is left out after the use of a table that a task has created', async () => {
  await db.seed('');
  const value = await connect();
  const reset = () => value('DROP TABLE IF EXISTS events');
  await ByHand.run({ db: postgres(db.url, { reset }) }, async (hand) => {
    await run(hand, () => value(EVENTS));
    await hand.servers.passTime(HOUR);
    await run(hand, () => value(STAMP));
    expect(subjectsOf(hand)).toEqual(["a task's table events", 'a write to events']);
  });
});

test.each([
  ['now()', []],
  ['clock_timestamp()', ['clock_timestamp() after a wait for a lock']],
])('a wait for a lock that is followed by %s leaves out %j', async (reading, subjects) => {
  await db.seed(`${EVENTS}; ${STAMP}`);
  const [first, second] = [await connect(), await connect()];
  await twoHoursLater(async (hand) => {
    await run(hand, () => first('BEGIN; UPDATE events SET id = 1'));
    await hand.step(hand.start('bob', () => second(`UPDATE events SET at = ${reading}`)));
    await hand.servers.passTime(HOUR);
    expect(subjectsOf(hand)).toEqual(subjects);
  });
});

const MIGRATE = `CREATE FUNCTION migrate() RETURNS void LANGUAGE plpgsql AS $$ BEGIN
    CREATE TABLE checked (at timestamptz CHECK (at <= now())); END $$`;

test('the schema is the same after a reset that creates tables, also from marked ones', async () => {
  await db.seed(`${MIGRATE}; CREATE TABLE model (at timestamptz DEFAULT now())`);
  const value = await connect();
  const reset = () =>
    value(
      `DROP TABLE IF EXISTS events, copy, checked; ${EVENTS}; CREATE TABLE copy (LIKE model INCLUDING ALL); SELECT migrate()`,
    );
  await reset();
  const before = dumpOf(db.url);
  await ByHand.run({ db: postgres(db.url, { reset }) }, async (hand) => {
    await hand.servers.restore();
    hand.servers.hold();
    await hand.servers.passTime(HOUR);
    expect(hoursAhead(await run(hand, () => value(STAMP)))).toBe(1);
  });
  expect(dumpOf(db.url)).toBe(before);
});

test('the schema is the same for a role that owns nothing', async () => {
  const before = await seeded(
    `${EVENTS}; GRANT USAGE ON SCHEMA public TO guest; GRANT ALL ON events TO guest`,
  );
  const url = db.urlOf('app_test', 'guest');
  const value = await connect(url);
  const stamp = (hand: ByHand) => run(hand, () => value(STAMP)).then(() => subjectsOf(hand));
  expect(await twoHoursLater(stamp, { url, reset: () => value('TRUNCATE events') })).toContain(
    'default value for column at of table events',
  );
  expect(dumpOf(db.url)).toBe(before);
});

test('the schema is the same with an event trigger that logs changes', async () => {
  const before = await seeded(`${EVENTS}; CREATE TABLE log (id int);
      CREATE FUNCTION note() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO log VALUES (1); END';
      CREATE EVENT TRIGGER note ON ddl_command_end WHEN TAG IN ('ALTER TABLE') EXECUTE FUNCTION note()`);
  await twoHoursLater(async () => {}, { reset: () => {} });
  await twoHoursLater(async () => expect(isMarked()).toBe(true));
  expect(dumpOf(db.url)).toBe(before);
});

test.each([
  ['an error', () => Promise.reject(new Error('broken')), 'broken'],
  ['the loss of the connection', () => disconnectHolds(), 'lost its connection'],
])('the schema is the same after %s', async (_, use, message) => {
  const before = await seeded(SCHEMA);
  await expect(twoHoursLater<unknown>(use)).rejects.toThrow(message);
  expect(dumpOf(db.url)).toBe(before);
});

/** The watchdog shares that connection. */
async function disconnectHolds(): Promise<void> {
  const terminate = `SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE application_name = 'holds'`;
  await once(spawn('psql', [db.urlOf('postgres'), '-c', terminate], { stdio: 'ignore' }), 'close');
}

/** Starts a check in another process, and returns the function that signals it and waits for its watchdog to end. */
async function startCheck(mode: string) {
  const program = ['--import', 'tsx/esm', 'test/e2e/servers/marked-check.ts', db.url, mode];
  const env = { ...process.env, TMPDIR: USUAL_FOLDER, BACKUPS: folder.path };
  const child = spawn(process.execPath, program, { env });
  onTestFinished(() => void child.kill('SIGKILL'));
  await once(child.stdout, 'data');
  expect(isMarked()).toBe(true);
  return (signal: NodeJS.Signals) => child.kill(signal) && text(child.stderr);
}

describe.each(['backup', 'reset'])('with a %s, the schema is the same', (mode) => {
  test.each(['SIGINT', 'SIGKILL'] as const)('after %s', async (signal) => {
    const before = await seeded(SCHEMA);
    await (await startCheck(mode))(signal);
    expect(dumpOf(db.url)).toBe(before);
  });

  test('after the check that follows one which could undo nothing', async () => {
    const before = await seeded(SCHEMA);
    const kill = await startCheck(mode);
    await disconnectHolds();
    await kill('SIGKILL');
    expect([
      isMarked(),
      hoursAhead((await db.sql('app_test', 'TABLE present'))[0]?.['at']),
    ]).toEqual([true, 0]);
    await twoHoursLater(async () => {}, mode === 'reset' ? { reset: () => {} } : {});
    expect(dumpOf(db.url)).toBe(before);
  });
});
