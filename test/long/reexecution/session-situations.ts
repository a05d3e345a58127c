import { Redis, type RedisOptions } from 'ioredis';
import pg from 'pg';
import postgresJs from 'postgres';
import { expect, onTestFinished, test } from 'vitest';
import { reachable } from '../../../checker/index.ts';
import { NO_HANG } from '../../../checker/language/model/built-in-properties.ts';
import { traceToText } from '../../../checker/output/render/trace-text.ts';
import {
  added,
  checkSituation,
  END,
  each,
  holds,
  type Setup,
  type Situation,
  sleep,
  type View,
  type ViewProperty,
  violates,
} from './setup.ts';

const ignore = () => {};

/** The violated property or the outcome, and then the codes of the warnings, apart from those about the tasks' timers. */
async function verdictOf(situation: Situation): Promise<string> {
  const { outcome, counterexample, diagnostics } = await checkSituation(situation);
  const codes = diagnostics.map(({ code }) => code).filter((code) => !code.includes('timer'));
  return [counterexample?.property ?? outcome, ...codes].join(', ');
}

/** Creates clients and functions that last for one test. */
function clientsOf({ database, redisUrl, newPool, seed }: Setup) {
  return {
    async define(functions: string) {
      await database.sql('app_test', functions);
      onTestFinished(async () => void (await seed()));
    },
    async client(setUp = '') {
      const client = new pg.Client(database.url).on('error', ignore);
      await client.connect();
      onTestFinished(() => client.end());
      await client.query(setUp);
      return client;
    },
    pool(options: pg.PoolConfig) {
      const pool = newPool(options).on('error', ignore);
      onTestFinished(() => pool.end());
      return pool.on('connect', (client) => client.on('error', ignore));
    },
    sql(options = {}) {
      const sql = postgresJs(database.url, options);
      onTestFinished(() => sql.end({ timeout: 0 }));
      return sql;
    },
    async redis(options: Pick<RedisOptions, 'protocol'> = {}) {
      const client = new Redis(redisUrl, options);
      onTestFinished(() => client.disconnect());
      await client.ping();
      return client;
    },
  };
}

const valueOf = async (client: pg.Pool | pg.Client, expression: string): Promise<unknown> =>
  (await client.query(`SELECT ${expression} AS value`)).rows[0].value;

const NOTIFYING_INSERT = "INSERT INTO events DEFAULT VALUES RETURNING pg_notify('news', '')";

export function locksAndChannels(setup: Setup): void {
  const { db, rows } = setup;
  const { client, define, sql } = clientsOf(setup);
  const world = { db };

  test('a crash releases a lock that a function has taken', async () => {
    await define(`
      CREATE FUNCTION take() RETURNS void LANGUAGE sql AS 'SELECT pg_advisory_lock(1)';
      CREATE FUNCTION give() RETURNS bool LANGUAGE sql AS 'SELECT pg_advisory_unlock(1)'`);
    const clients = [await client(), await client()];
    const runs = each('ann bob', async (_, at) => {
      await clients[at]?.query('SELECT take()');
      await clients[at]?.query('SELECT give()');
    });
    expect(await verdictOf({ world, runs, set: { crash: 1, interruptions: 0 } })).toBe('holds');
  });

  const work = () => rows(NOTIFYING_INSERT).then(ignore);
  test.each(['LISTEN news', "DO 'BEGIN LISTEN news; END'"])(
    'a notification between a check and %s is lost',
    async (listen) => {
      const listener = await client();
      async function wait() {
        if ((await listener.query('SELECT FROM events')).rowCount !== 0) return;
        const woken = new Promise((resolve) => listener.once('notification', resolve));
        await listener.query(listen);
        await woken;
      }
      // The first execution never listens.
      const { counterexample } = await checkSituation({ world, runs: { work, wait } });
      expect(counterexample?.property).toBe(NO_HANG);
    },
  );

  test.each([
    [`${END}, subscription-outlives-execution`, false],
    [END, true],
  ])('postgres.js remembers its channels: %s', async (verdict, unlistens) => {
    const listener = sql();
    async function ann() {
      if ((await rows('SELECT FROM events')).length > 0) return true;
      let hasHeard = false;
      const { unlisten } = await listener.listen('news', () => {
        hasHeard = true;
      });
      await sleep(1000);
      if (unlistens) await unlisten();
      return hasHeard;
    }
    const end = (view: View) => view.ann.result === true;
    expect(await verdictOf({ world, runs: { ann, work }, end })).toBe(verdict);
  });
}

export function overtakingMessages(setup: Setup): void {
  const { db, cache, io, rows } = setup;
  const { client, redis } = clientsOf(setup);
  const world = { db };
  const work = () => rows(NOTIFYING_INSERT).then(ignore);

  test.each([
    ['its own', true],
    ['another', false],
  ])('a notification overtakes the response to a check on %s connection', async (_, isOwn) => {
    const listener = await client();
    const checker = isOwn ? listener : await client();
    async function wait() {
      await listener.query('LISTEN news');
      if ((await checker.query('SELECT FROM events')).rowCount !== 0) return;
      await new Promise((resolve) => listener.once('notification', resolve));
    }
    const set = { interruptions: 1 };
    expect(await verdictOf({ world, runs: { work, wait }, set })).toBe(NO_HANG);
  });

  test("a notification overtakes another task's response, and leaves a stale cache", async () => {
    let cached: number | undefined;
    const listener = await client('LISTEN news');
    listener.on('notification', () => {
      cached = undefined;
    });
    async function read() {
      cached = (await rows('SELECT FROM events')).length;
    }
    const end = () => cached !== 0;
    expect(await verdictOf({ world, runs: { work, read }, end })).toBe(END);
  });

  test.each([
    ['after its check', NO_HANG],
    ['before its check', 'holds'],
  ])('a subscriber attaches its handler %s: %s', async (when, verdict) => {
    const subscriber = await redis({ protocol: 2 });
    const message = () => new Promise((resolve) => subscriber.once('message', resolve));
    async function wait() {
      await subscriber.removeAllListeners('message').subscribe('news');
      const early = when === 'before its check' ? message() : undefined;
      if (!(await io[0].get('done'))) await (early ?? message());
    }
    const publish = () => io[1].multi().set('done', 1).publish('news', 'done').exec().then(ignore);
    expect(await verdictOf({ world: { cache }, runs: { wait, publish } })).toBe(verdict);
  });
}

export function settings(setup: Setup): void {
  const { client, define, pool } = clientsOf(setup);
  const world = { db: setup.db };
  const work = () => setup.rows('SELECT 1').then(ignore);

  test.each([
    ["SET work_mem = '5MB'", "current_setting('work_mem')", '3MB'],
    ["SET app.tenant = 'b'", "current_setting('app.tenant')", 'a'],
    ["SET lock_timeout = '2s'", "current_setting('lock_timeout')", '1s'],
    ['SELECT move_on()', "current_setting('app.region')", 'east'],
    ['SET ROLE pg_monitor', 'current_user', 'postgres'],
    ['UNLISTEN *', '(SELECT count(*) FROM pg_listening_channels())', '1'],
    ['CREATE TEMP TABLE scratch ()', "to_regclass('scratch')", null],
    ['PREPARE one AS SELECT', '(SELECT count(*) FROM pg_prepared_statements)', '0'],
    [
      'SELECT pg_advisory_unlock_all(), pg_advisory_lock(5)',
      "(SELECT string_agg(objid || mode, ' ' ORDER BY objid) FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid())",
      '3ShareLock 4294967294ExclusiveLock',
    ],
  ])('%s is undone, and the setup is not', async (change, expression, initial) => {
    await define(
      `CREATE FUNCTION move_on() RETURNS text LANGUAGE sql AS $$SELECT set_config('app.region', 'west', false)$$`,
    );
    const one = await client(`SET work_mem = '3MB'; SET app.tenant = 'a'; SET app.region = 'east';
      SET lock_timeout = '1s'; LISTEN early; SELECT pg_advisory_lock(-2), pg_advisory_lock_shared(-1, 3)`);
    async function ann() {
      const before = await valueOf(one, expression);
      await one.query(change);
      return before;
    }
    const end = (view: View) => view.ann.result === initial;
    expect(await verdictOf({ world, runs: { ann, work }, end })).toMatch(/^holds/);
    expect(await valueOf(one, expression)).toBe(initial);
  });

  test("a pool's setup of its connections stays, and a task's setting does not", async () => {
    const shared = pool({ max: 1 }).on('connect', (one) => void one.query("SET work_mem = '3MB'"));
    const runs = {
      ann: () => valueOf(shared, "current_setting('work_mem')"),
      bob: () => shared.query("SET work_mem = '5MB'").then(ignore),
    };
    const properties = ['3MB', '5MB'].map(
      (size): ViewProperty => reachable(size, ({ ann }) => ann.result === size),
    );
    const result = await checkSituation({ world, runs, properties });
    expect(result.properties.map(({ status }) => status)).toEqual(['holds', 'reached', 'reached']);
    expect(await valueOf(shared, "current_setting('work_mem')")).toBe('3MB');
  });

  test('a restarted task has lost its settings', async () => {
    const one = await client();
    async function ann() {
      const before = await valueOf(one, "current_setting('work_mem')");
      await one.query("SET work_mem = '5MB'");
      await one.query('SELECT 1');
      return before;
    }
    const end = (view: View) => view.ann.result === '4MB';
    const set = { crash: 1, restart: 1 };
    expect(await verdictOf({ world, runs: { ann }, end, set })).toMatch(/^holds/);
  });
}

export function pooledSettings({ db, transaction }: Setup): void {
  const world = { db };

  test.each([
    ['SET', 'holds, inherited-setting'],
    ['SET LOCAL', 'holds'],
  ])('%s in a transaction on a pool: %s', async (set, verdict) => {
    const runs = each('ann bob', (name) =>
      transaction((query) => query(`${set} app.tenant = '${name}'`)).then(ignore),
    );
    expect(await verdictOf({ world, runs, set: { interruptions: 0 } })).toBe(verdict);
  });

  test('a setting passes however many promises precede it, as in an ORM', async () => {
    const ann = () =>
      transaction(async (query) => {
        for (let promises = 0; promises < 30; promises++) {
          await query('SELECT 1');
          for (let count = 0; count < promises; count++) await undefined;
          await query('SAVEPOINT one');
        }
      });
    expect(await verdictOf({ world, runs: { ann } })).toBe('holds');
  });
}

export function redisSessions(setup: Setup): void {
  const { cache, io } = setup;
  const { redis } = clientsOf(setup);
  const world = { cache };

  test.each([
    ['subscribe', 'message', 2],
    ['psubscribe', 'pmessage', 3],
  ] as const)('a message between a check and %s is lost', async (subscribe, event, protocol) => {
    const subscriber = await redis({ protocol });
    await subscriber.subscribe('early');
    async function wait() {
      if (await io[0].get('done')) return;
      const woken = new Promise((resolve) => subscriber.once(event, resolve));
      await subscriber[subscribe]('news');
      await woken;
    }
    const work = () => io[1].multi().set('done', 1).publish('news', 'done').exec().then(ignore);
    expect(await verdictOf({ world, runs: { wait, work } })).toBe(NO_HANG);
    expect([await io[0].publish('early', ''), await io[0].publish('news', '')]).toEqual([1, 0]);
  });

  test('a message arrives before the reply to a later UNSUBSCRIBE', async () => {
    const subscriber = await redis({ protocol: 2 });
    async function ann() {
      let hasHeard = false;
      subscriber.once('message', () => {
        hasHeard = true;
      });
      await subscriber.subscribe('news');
      await io[0].publish('news', 'hello');
      await subscriber.unsubscribe('news');
      return hasHeard;
    }
    const end = (view: View) => view.ann.result === true;
    expect(await verdictOf({ world, runs: { ann }, end })).toMatch(/^holds/);
  });

  test.each([2, 3] as const)('a reply may begin with "message" in RESP%i', async (protocol) => {
    const client = await redis({ protocol });
    await client.subscribe('news');
    if (protocol === 2) await client.unsubscribe('news');
    async function ann() {
      await client.hset('post', 'message', 'hi');
      return (await client.hgetall('post'))['message'];
    }
    const end = (view: View) => view.ann.result === 'hi';
    expect(await verdictOf({ world, runs: { ann }, end })).toMatch(/^holds/);
  });

  test('a client may cork its socket until an immediate, as node-redis 4 does', async () => {
    const client = await redis();
    function count() {
      client.stream.cork();
      setImmediate(() => client.stream.uncork());
      return client.multi().incr('n').exec().then(ignore);
    }
    const end = ({ cache }: View) => cache['n'] === '2';
    expect(await verdictOf({ world, runs: each('ann bob', count), end })).toBe('holds');
  });
}

export function abandonedStatements(setup: Setup): void {
  const { db, transaction } = setup;
  const { client, pool } = clientsOf(setup);
  const world = { db };
  const PAY = 'UPDATE accounts SET balance = balance + 5 WHERE id = 1';
  const report = () =>
    transaction((query) => query('SELECT FROM accounts FOR UPDATE').then(() => sleep(900)));
  const retrying = (statement: string) => {
    const impatient = pool({ query_timeout: 600 });
    async function pay() {
      await sleep(50);
      while (!(await impatient.query(statement).catch(() => false)));
    }
    return { world, runs: { report, pay }, end: added(5) };
  };

  test('a retry after a timeout pays twice', async () => {
    const { counterexample } = await checkSituation(retrying(PAY));
    expect(counterexample?.property).toBe(END);
    expect(counterexample?.text).toContain(`has no connection any more, but ${PAY} still waits`);
  });

  test('an idempotent retry does not', async () =>
    expect(await verdictOf(retrying(`${PAY} AND balance = 100`))).toBe('holds'));

  test('a statement may commit or not after the loss of its connection', async () => {
    const lossy = pool({});
    async function ann() {
      await sleep(50);
      await lossy.query(PAY).catch(ignore);
      return valueOf(lossy, '(SELECT balance FROM accounts WHERE id = 1)').catch(ignore);
    }
    const properties = [0, 5].map(
      (amount): ViewProperty =>
        reachable(`${amount}`, (view) => view.ann.result === 100 && added(amount)(view)),
    );
    const runs = { report: () => report().catch(ignore), ann };
    const result = await checkSituation({
      world,
      runs,
      properties,
      set: { loss: 1, interruptions: 0 },
    });
    expect(result.properties.map(({ status }) => status)).toEqual(['holds', 'reached', 'reached']);
  });

  test('a write that a crash or a close cuts off causes a warning', async () => {
    const own = await client();
    const crashing = { report, ann: () => own.query(PAY).then(ignore) };
    const set = { crash: 1, restart: 1, interruptions: 0 };
    expect(await verdictOf({ world, runs: crashing, set })).toBe('holds, abandoned-request');
    const impatient = pool({ query_timeout: 600 });
    const runs = { ann: () => impatient.query(PAY).then(ignore, ignore) };
    expect(await verdictOf({ world, runs, set: { pause: 1 } })).toBe('holds, abandoned-request');
  });
}

export function closingConnections({ db, database }: Setup): void {
  const world = { db };
  const end = ({ ann, bob }: View) => ann.at === 'done' && bob.at === 'done';
  async function migrate() {
    const client = new pg.Client(database.url);
    await client.connect();
    await client.query('SELECT pg_advisory_lock(1)');
    await client.end();
  }
  holds('clients that close with a lock', { world, runs: each('ann bob', migrate), end });

  // The server allows 50 connections, and the 35 executions open 70.
  async function instance() {
    const pool = new pg.Pool({ connectionString: database.url }).on('error', ignore);
    for (let count = 0; count < 3; count++) await pool.query('SELECT 1');
  }
  holds('a pool for each task', { world, runs: each('ann bob', instance), end });
}

export function sharedClients(setup: Setup): void {
  const { db, cache, io, rows } = setup;
  const { client, pool, sql } = clientsOf(setup);

  const drivers: Record<string, () => Promise<(text: string) => PromiseLike<unknown>>> = {
    'a pool of pg': async () => {
      const one = pool({ max: 1 });
      return (text) => one.query(text);
    },
    'a client of pg': async () => {
      const one = await client();
      return (text) => one.query(text);
    },
    'postgres.js': async () => sql({ max: 1 }).unsafe,
  };
  test.each(Object.entries(drivers))('%s shows who has issued a statement', async (_, open) => {
    const query = await open();
    let order = '';
    const runs = each('ann bob', async (name) => {
      for (const count of [1, 2]) {
        await query(`SELECT '${name} ${count}'`);
        order += name[0];
      }
    });
    const end = () => !order.endsWith('abab');
    const { counterexample } = await checkSituation({ world: { db }, runs, end });
    const lines = counterexample?.text.matchAll(/(\w+) +SELECT '(\w+)/g) ?? [];
    expect(Array.from(lines, ([, lane, issuer]) => `${lane} ${issuer}`).join()).toBe(
      'ann ann,bob bob,ann ann,bob bob',
    );
  });

  test('a pool that serves statements and transactions shows who has issued them', async () => {
    const one = pool({ max: 1 });
    let running = 0;
    let most = 0;
    const runs = each('ann bob cem', async (name) => {
      most = Math.max(most, ++running);
      await one.query(`SELECT '${name}'`);
      await setup.transaction((query) => query(`SELECT '${name}'`), one);
      await one.query(`SELECT '${name}'`);
      running--;
    });
    const { counterexample } = await checkSituation({ world: { db }, runs, end: () => most < 3 });
    const text = counterexample ? traceToText(counterexample.trace, { isWhole: true }) : '';
    const lines = [...text.matchAll(/(\w+) +SELECT '(\w+)/g)];
    expect(lines).toHaveLength(9);
    expect(lines.map(([, lane]) => lane)).toEqual(lines.map(([, , issuer]) => issuer));
  });

  const cacheAside = (read: () => Promise<number>, write: () => Promise<unknown>) => ({
    async reader() {
      if ((await io[0].get('balance')) === null) await io[0].set('balance', await read());
    },
    async writer() {
      await write();
      await io[0].del('balance');
    },
  });
  violates(
    END,
    'a cache beside a database, with one client',
    {
      world: { db, cache },
      runs: cacheAside(
        async () => (await rows('SELECT balance FROM accounts WHERE id = 1'))[0]?.['balance'],
        () => rows('UPDATE accounts SET balance = 0 WHERE id = 1'),
      ),
      end: ({ cache }) => cache['balance'] !== '100',
      set: { interruptions: 2 },
    },
    'response delayed',
  );
}
