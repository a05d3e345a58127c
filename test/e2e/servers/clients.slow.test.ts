import { Redis } from 'ioredis';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { Server } from '../../../checker/async/servers/server.ts';
import { check } from '../../../checker/commands/library/check.ts';
import { atEnd, inEveryOrder, postgres, redis, spec } from '../../../checker/index.ts';
import { endServers, missingPostgres, missingRedis, redisServer } from '../../support/servers.ts';
import { SCHEMA, SHOPS } from './shops.ts';
import { type TestPostgres, testPostgres } from './test-postgres.ts';

/** Checks two tasks, and returns the violated property or the outcome. */
async function verdictOf<Data>(
  db: Server<Data>,
  task: (index: 0 | 1) => Promise<unknown>,
  isRight: (data: Data) => boolean,
): Promise<string> {
  const tasks = { ann: () => task(0), bob: () => task(1) };
  const { outcome, counterexample } = await check(
    spec(inEveryOrder({ name: 'shop', world: { db }, tasks }), {
      about: 'two requests at once',
      properties: [atEnd('the data is right', (view) => isRight(view.db))],
    }),
  );
  return counterexample?.property ?? outcome;
}

const VIOLATED = 'the data is right';

describe.skipIf(missingPostgres)('PostgreSQL', () => {
  let server: TestPostgres;
  beforeAll(async () => {
    server = await testPostgres();
  });
  afterAll(() => server.stop());

  test('a trace does not show the rows of a locked table as deleted', async () => {
    await server.seed(SCHEMA);
    const pool = new pg.Pool({ connectionString: server.url, max: 1 });
    onTestFinished(() => pool.end());
    async function ann() {
      for (const statement of ['BEGIN', 'LOCK accounts', 'COMMIT']) await pool.query(statement);
    }
    const model = inEveryOrder({
      name: 'lock',
      world: { db: postgres(server.url) },
      tasks: { ann },
    });
    const properties = [atEnd('never', () => false)];
    const { counterexample } = await check(spec(model, { about: 'a table lock', properties }));
    expect(counterexample?.text).toContain('LOCK accounts');
    expect(counterexample?.text).not.toContain('db.accounts');
  });

  describe.each(Object.entries(SHOPS))('with %s', (_, open) => {
    async function setUp() {
      await server.seed(SCHEMA);
      const shop = open(server.url);
      onTestFinished(async () => void (await shop.close()));
      return { shop, db: postgres(server.url) };
    }

    test('a lost update is found, and FOR UPDATE prevents it', async () => {
      const { shop, db } = await setUp();
      const deposits = (locksRow: boolean) =>
        verdictOf(
          db,
          () => shop.deposit(10, locksRow),
          ({ accounts }) => accounts?.[0]?.['balance'] === 120,
        );
      expect([await deposits(false), await deposits(true)]).toEqual([VIOLATED, 'holds']);
    });

    test('a double booking is found, and a unique index prevents it', async () => {
      const { shop, db } = await setUp();
      async function book(guest: number) {
        if (await shop.isTaken('10:00')) return 'taken';
        return shop.insertBooking('10:00', `guest ${guest}`).then(
          () => 'booked',
          () => 'taken',
        );
      }
      const booking = () => verdictOf(db, book, ({ bookings }) => bookings?.length === 1);
      expect(await booking()).toBe(VIOLATED);
      await server.sql('app_test', 'CREATE UNIQUE INDEX ON bookings (slot)');
      expect(await booking()).toBe('holds');
    });
  });
});

describe.skipIf(missingRedis)('Redis with ioredis', () => {
  let url: string;
  let clients: readonly [Redis, Redis];
  beforeAll(async () => {
    url = (await redisServer({ appendonly: 'no' })).markForTests();
    clients = [new Redis(url), new Redis(url)];
  });
  afterAll(async () => {
    await Promise.all(clients.map((client) => client.quit()));
    await endServers();
  });

  test('a lost update is found, and WATCH prevents it', async () => {
    async function deposit(client: Redis, watches: boolean): Promise<void> {
      if (watches) await client.watch('balance');
      const balance = Number(await client.get('balance'));
      if (
        !(await client
          .multi()
          .set('balance', balance + 10)
          .exec())
      )
        await deposit(client, watches);
    }
    const deposits = (watches: boolean) =>
      verdictOf(
        redis(url),
        (index) => deposit(clients[index], watches),
        ({ balance }) => balance === '20',
      );
    expect([await deposits(false), await deposits(true)]).toEqual([VIOLATED, 'holds']);
  });

  test('a double booking is found, and a script prevents it', async () => {
    const script = `if redis.call('LLEN', KEYS[1]) == 0 then return redis.call('RPUSH', KEYS[1], ARGV[1]) end`;
    const [first] = clients;
    const inTwoSteps = async (guest: number) =>
      (await first.llen('slot')) === 0 && first.rpush('slot', guest);
    const inScript = (guest: number) => first.eval(script, 1, 'slot', guest);
    const booking = (book: (guest: number) => Promise<unknown>) =>
      verdictOf(redis(url), book, ({ slot }) => slot?.length === 1);
    expect([await booking(inTwoSteps), await booking(inScript)]).toEqual([VIOLATED, 'holds']);
  });
});
