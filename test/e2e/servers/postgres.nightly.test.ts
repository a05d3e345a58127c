import { pipeline } from 'node:stream/promises';
import pg from 'pg';
import postgresJs from 'postgres';
import { afterAll, test as anyTest, beforeAll, beforeEach, expect, onTestFinished } from 'vitest';
import { postgres } from '../../../checker/async/servers/server.ts';
import { missingPostgres } from '../../support/servers.ts';
import { ByHand } from './by-hand.ts';
import { type TestPostgres, testPostgres } from './test-postgres.ts';

const test = anyTest.skipIf(missingPostgres);

let db: TestPostgres;
let pool: pg.Pool;

beforeAll(async () => {
  db = await testPostgres();
  await db.sql('postgres', `ALTER DATABASE app_test SET deadlock_timeout = '300ms'`);
  // This connection is open before Holds watches any socket.
  pool = new pg.Pool({ connectionString: db.url }).on('error', () => undefined);
  pool.on('connect', (client) => client.on('error', () => undefined));
  await pool.query('SELECT 1');
});
beforeEach(() =>
  db.seed(
    `CREATE TABLE accounts (id serial PRIMARY KEY, balance int); INSERT INTO accounts (balance) VALUES (100), (100)`,
  ),
);
afterAll(async () => {
  await pool.end();
  await db.stop();
});

const run = (use: (hand: ByHand) => Promise<void>) => ByHand.run({ db: postgres(db.url) }, use);
const add = (id: number) => `UPDATE accounts SET balance = balance + 1 WHERE id = ${id}`;
const balances = (...all: readonly number[]) => ({
  db: { accounts: all.map((balance, index) => ({ id: index + 1, balance })) },
});

/** A task that sends these statements on one connection. */
const sending =
  (...statements: readonly string[]) =>
  async () => {
    const client = await pool.connect();
    try {
      for (const statement of statements) await client.query(statement);
    } finally {
      client.release();
    }
  };

test('a statement waits for a lock until its holder commits', () =>
  run(async (hand) => {
    const ann = hand.start('ann', sending('BEGIN', 'SAVEPOINT s', add(1), 'COMMIT'));
    const bob = hand.start('bob', () => pool.query('DELETE FROM accounts WHERE id = $1', [1]));
    expect(await hand.steps(ann, ann, bob, ann, bob)).toEqual([
      'BEGIN',
      `${add(1)} → 1 row`,
      'DELETE FROM accounts WHERE id = 1 waits for ann',
      'COMMIT',
      'DELETE FROM accounts WHERE id = 1 → 1 row',
    ]);
    expect(hand.passed).toEqual(['SAVEPOINT s']);
  }));

test.each([0, 1])('member %i of a deadlock can be its victim', (index) =>
  run(async (hand) => {
    const ann = hand.start('ann', sending('BEGIN', add(1), add(2), 'COMMIT'));
    const bob = hand.start('bob', sending('BEGIN', add(2), add(1), 'COMMIT'));
    await hand.steps(ann, ann, bob, bob, ann, bob);
    const [victim, survivor] = index === 0 ? [ann, bob] : [bob, ann];
    expect(hand.servers.deadlocked()).toHaveLength(2);
    await (await hand.connectionOf(victim)).abortAsVictim();
    await hand.steps(victim, survivor, survivor);
    expect([await hand.outcomeOf(victim), await hand.outcomeOf(survivor)]).toEqual([
      '40P01',
      'done',
    ]);
  }),
);

test('a cycle that the server resolves by reordering a queue is no deadlock', () =>
  run(async (hand) => {
    const lock = 'SELECT pg_advisory_xact_lock(1)';
    const ann = hand.start('ann', sending('BEGIN', 'TABLE accounts', lock));
    const bob = hand.start('bob', sending('BEGIN', 'LOCK accounts'));
    const cem = hand.start('cem', sending('BEGIN', lock, 'SELECT FROM accounts'));
    await hand.steps(ann, ann, bob, bob, cem, cem, cem, ann);
    expect(hand.servers.deadlocked()).toEqual([]);
    await hand.step(cem);
    expect(await hand.outcomeOf(cem)).toBe('done');
  }));

test.each(['pg', 'postgres.js'])(
  '%s hears of a write only after its deferred commit',
  async (client) => {
    const sql = postgresJs(db.url, { max: 1 });
    onTestFinished(() => sql.end());
    const update = 'UPDATE accounts SET balance = $1 WHERE id = 1 RETURNING balance';
    const withPg = async () => (await pool.query(update, [7])).rows;
    const withPostgresJs = async () => [...(await sql.unsafe(update, [7], { prepare: true }))];
    await run(async (hand) => {
      const ann = hand.start('ann', client === 'pg' ? withPg : withPostgresJs);
      expect((await hand.connectionOf(ann)).canDeferCommit).toBe(true);
      expect(await hand.step(ann, true)).toBe(
        `${update.replace('$1', '7')} → (7), not yet committed`,
      );
      expect((await hand.connectionOf(ann)).hasDeferredCommit).toBe(true);
      expect([ann.outcome, await hand.servers.readData()]).toEqual([undefined, balances(100, 100)]);
      await hand.step(ann);
      expect([await hand.outcomeOf(ann), await hand.servers.readData()]).toEqual([
        [{ balance: 7 }],
        balances(7, 100),
      ]);
    });
    // The statement is now prepared, and the next check must find out what its name means.
    await run(async (hand) => {
      const ann = hand.start('ann', client === 'pg' ? withPg : withPostgresJs);
      expect(await hand.step(ann)).toBe(`${update.replace('$1', '7')} → (7)`);
    });
  },
);

test('a deferred write that fails leaves no transaction', () =>
  run(async (hand) => {
    const ann = hand.start('ann', sending('INSERT INTO accounts VALUES (1, 0)'));
    await hand.step(ann, true);
    expect(await hand.outcomeOf(ann)).toBe('23505');
    expect(hand.servers.connections.filter((one) => one.isInTransaction)).toEqual([]);
  }));

test.each(['crash', 'drop'])('a %s releases the locks of a task and rolls it back', (fault) =>
  run(async (hand) => {
    const ann = hand.start('ann', sending('SELECT pg_advisory_lock(1)', 'BEGIN', add(1), 'COMMIT'));
    const bob = hand.start('bob', sending('SELECT pg_advisory_lock(1)', add(1)));
    await hand.steps(ann, ann, ann, bob);
    if (fault === 'crash') await hand.servers.crash(ann);
    else await (await hand.connectionOf(ann)).drop(ann);
    await hand.steps(bob, bob);
    expect(await hand.outcomeOf(ann)).toBe(fault === 'crash' ? '08006' : 'ECONNRESET');
    expect(await hand.servers.readData()).toEqual(balances(101, 100));
  }),
);

test('a notification is held until it is delivered', () =>
  run(async (hand) => {
    const client = new pg.Client(db.url);
    const ann = hand.start('ann', async () => {
      await client.connect();
      await client.query('LISTEN news');
      const heard = await new Promise((resolve) =>
        client.once('notification', ({ payload }) => resolve(payload)),
      );
      await client.end();
      return heard;
    });
    await hand.steps(ann, hand.start('bob', sending(`NOTIFY news, 'hello'`)));
    const listener = hand.servers.connections.find(({ message }) => message);
    expect([listener?.message?.text, ann.outcome]).toEqual(['news hello', undefined]);
    listener?.deliverMessage(ann);
    expect(await hand.outcomeOf(ann)).toBe('hello');
  }));

test('reset is called before and after an execution, and may use COPY', async () => {
  const sql = postgresJs(db.url, { max: 1 });
  onTestFinished(() => sql.end());
  async function reset() {
    await sql`TRUNCATE accounts`;
    await pipeline(['1\t5\n'], await sql`COPY accounts FROM STDIN`.writable());
  }
  await ByHand.run({ db: postgres(db.url, { reset }) }, async (hand) => {
    await hand.step(hand.start('ann', sending(add(1))));
    expect(await hand.servers.readData()).toEqual(balances(6));
  });
  expect([...(await sql`TABLE accounts`)]).toEqual(balances(5).db.accounts);
});

test('rows, their order and sequences are restored, without triggers', async () => {
  await db.seed(`
      CREATE TABLE "Users" (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, twice int GENERATED ALWAYS AS (2 * id) STORED,
        key uuid DEFAULT gen_random_uuid(), at timestamptz DEFAULT CURRENT_TIMESTAMP, score numeric(5, 2) DEFAULT 0);
      CREATE TABLE posts (n int, author int REFERENCES "Users" ON DELETE CASCADE) PARTITION BY RANGE (n);
      CREATE TABLE early PARTITION OF posts FOR VALUES FROM (0) TO (100);
      CREATE TABLE log ();
      CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO log DEFAULT VALUES; RETURN NULL; END';
      CREATE TRIGGER note AFTER INSERT ON "Users" EXECUTE FUNCTION note();
      INSERT INTO "Users" DEFAULT VALUES; INSERT INTO posts VALUES (3, 1), (1, 1), (2, 1)`);
  const dump = async () => {
    const queries = [
      'TABLE "Users"',
      'TABLE posts',
      'TABLE log',
      'SELECT last_value FROM "Users_id_seq"',
    ];
    return Promise.all(queries.map(async (query) => (await pool.query(query)).rows));
  };
  const before = await dump();
  const failure = new Error('the check fails');
  const check = run(async (hand) => {
    const ann = hand.start(
      'ann',
      sending(
        'DELETE FROM "Users"',
        'INSERT INTO "Users" DEFAULT VALUES',
        'BEGIN',
        'DELETE FROM log',
      ),
    );
    await hand.steps(ann, ann, ann, ann);
    expect(await hand.servers.readData()).toMatchObject({
      db: { Users: [{ id: 2 }], posts: [], log: [{}, {}] },
    });
    throw failure;
  });
  await expect(check).rejects.toBe(failure);
  expect(await dump()).toEqual(before);
});
