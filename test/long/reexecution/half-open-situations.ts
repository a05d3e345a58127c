import pg from 'pg';
import { expect, test } from 'vitest';
import { clientsOf, ignore, valueOf } from './clients.ts';
import {
  add,
  added,
  checkSituation,
  END,
  each,
  holds,
  type Setup,
  type Situation,
  sleep,
  type View,
  violates,
} from './setup.ts';

const LOSS = { loss: 1, interruptions: 2 };
const CRASH = { crash: 1, restart: 1, interruptions: 2 };
const FAULTS = Object.entries({ reset: LOSS, crash: CRASH });

const PAY = "INSERT INTO events (note) VALUES ('paid')";
const paidOnce = ({ db }: View) => db.events.length === 1;

/** A task that tries again after an error. */
const retried = (run: () => Promise<unknown>) => ({ ann: () => run().catch(run) });

/** The report of a pass. */
async function passOf(situation: Situation): Promise<string> {
  const result = await checkSituation(situation);
  expect(result.counterexample?.text).toBeUndefined();
  expect(result.outcome).toBe('holds');
  return JSON.stringify(result);
}

const violationOf = async (situation: Situation) =>
  (await checkSituation(situation)).counterexample?.text;

/** Runs `work` on a connection of its own, which is closed after an error. */
async function inSession(pool: pg.Pool, work: (client: pg.PoolClient) => Promise<unknown>) {
  const client = await pool.connect();
  await work(client).catch((error) => {
    client.release(true);
    throw error;
  });
  client.release();
}

export function lateRequests(setup: Setup): void {
  const { db, rows, transaction } = setup;
  const { client, pool, sql } = clientsOf(setup);
  const world = { db };
  async function lookThenPay() {
    if ((await rows('SELECT FROM events')).length === 0) await transaction((query) => query(PAY));
  }
  for (const [cause, set] of FAULTS) {
    const common = { world, end: paidOnce, set };
    violates(
      END,
      `looking for a commit after a ${cause}`,
      { ...common, runs: retried(lookThenPay), set: { ...set, interruptions: 0 } },
      `COMMIT, sent before the ${cause}, runs`,
    );

    test.each([true, false])(`postgres.js with prepare: %s after a ${cause}`, async (prepare) => {
      const query = sql({ prepare });
      const paying = (key: string | null) =>
        retried(async () => {
          if ((await query`SELECT 1 FROM events`).length === 0)
            await query`INSERT INTO events (key) VALUES (${key}) ON CONFLICT DO NOTHING`;
        });
      await passOf({ ...common, runs: paying('7') });
      expect(await violationOf({ ...common, runs: paying(null) })).toContain('sent before');
    });
  }

  test.each([
    ['one client', () => client()],
    ['a pool of one', () => pool({ max: 1, connectionTimeoutMillis: 5000 })],
  ])('%s survives a crash, and the report names the gap', async (_, open) => {
    const shared = await open();
    async function ann() {
      if ((await valueOf(shared, '(SELECT count(*) FROM events)')) === '0') await shared.query(PAY);
    }
    const end = (view: View) => view.ann.at === 'done' && paidOnce(view);
    expect(await passOf({ world, runs: { ann }, end, set: CRASH })).toContain(
      'never raced with the old session',
    );
    expect(await valueOf(shared, '1')).toBe(1);
  });
}

export function deadSessions({ db, pool, rows, transaction, database }: Setup): void {
  const world = { db };
  const FINISH = 'UPDATE jobs SET done = 1';
  const end = ({ db }: View) => db.jobs.every(({ done }) => done === 1);
  const tryLock = (client: pg.Client) => valueOf(client, 'pg_try_advisory_lock(2)');
  const lockedBy = (lock: (client: pg.PoolClient) => Promise<unknown>) =>
    retried(() =>
      inSession(pool, async (client) => {
        if (!(await lock(client))) return;
        await client.query(FINISH);
        await client.query('SELECT pg_advisory_unlock(2)');
      }),
    );
  const drain = () =>
    transaction(async (query) => {
      if ((await query('SELECT FROM jobs FOR UPDATE SKIP LOCKED')).length > 0) await query(FINISH);
    });
  for (const [cause, set] of FAULTS) {
    const common = { world, end, set };
    const shown = `db notices the ${cause}, and ends the session`;
    violates(END, `a try-lock after a ${cause}`, { ...common, runs: lockedBy(tryLock) }, shown);
    violates(END, `SKIP LOCKED after a ${cause}`, { ...common, runs: retried(drain) }, shown);
    holds(`a blocking lock after a ${cause}`, {
      ...common,
      runs: lockedBy((client) => client.query('SELECT pg_advisory_lock(2)')),
    });

    test.each([0, 100])(`polling every %i ms after a ${cause} ends`, async (interval) => {
      const runs = lockedBy(async (client) => {
        while (!(await tryLock(client))) if (interval > 0) await sleep(interval);
        return true;
      });
      const report = await passOf({ ...common, runs, set: { ...set, interruptions: 0 } });
      expect(report).toContain('outlast more repetitions');
      expect(report).not.toContain('cut-off');
    });
  }

  async function ann() {
    const client = new pg.Client(database.url).on('error', ignore);
    await client.connect();
    try {
      if (await tryLock(client)) await rows('SELECT 1').then(() => rows(FINISH));
    } finally {
      await client.end();
    }
  }
  violates(END, 'a dead task cannot close its session', {
    world,
    runs: { ann },
    end,
    set: { ...CRASH, interruptions: 0 },
  });
}

export function idleConnections(setup: Setup): void {
  const { db, cache, pool, rows, io } = setup;
  const { redis } = clientsOf(setup);
  const increment = () =>
    inSession(pool, async (client) => {
      await client.query('SELECT pg_advisory_lock(1)');
      await add(rows);
      await client.query('SELECT pg_advisory_unlock(1)').catch(ignore);
    });
  violates(
    END,
    'a lock on one connection, and the work on others',
    {
      world: { db },
      runs: each('ann bob', increment),
      end: (view) => view.ann.at !== 'done' || view.bob.at !== 'done' || added(2)(view),
      set: { loss: 1, interruptions: 1 },
    },
    'loses its idle connection to db, with its locks',
  );

  const published = { world: { cache }, end: ({ ann }: View) => ann.result === 1, set: LOSS };
  test('a subscriber misses a message while it reconnects', async () => {
    const listener = (await redis()).on('error', ignore);
    const ann = () => listener.subscribe('news').then(() => io[0].publish('news', 'x'));
    expect(await violationOf({ ...published, runs: { ann } })).toContain('with its subscriptions');
  });

  test('a subscriber with a long back-off is back for the next execution', async () => {
    const listener = (await redis({ retryStrategy: () => 2000 })).on('error', ignore);
    const ann = () => listener.subscribe('news').then(() => io[0].publish('news', 'x'));
    await passOf({ world: { cache }, runs: { ann }, set: LOSS });
    expect(listener.status).toBe('ready');
  });

  test('a subscription from before the check stays, and the report says so', async () => {
    await (await redis()).subscribe('news');
    const ann = () => io[0].publish('news', 'x');
    expect(await passOf({ ...published, runs: { ann } })).toContain('older than the tasks');
  });
}

export function lateCommands({ cache, io: [client] }: Setup): void {
  const world = { cache };
  const end = ({ cache }: View) => Number(cache['credits'] ?? 0) <= 1;
  for (const batch of ['multi', 'pipeline'] as const) {
    const credit = () => client[batch]().set('seen', 1).incr('credits').exec().catch(ignore);
    violates(END, `ioredis resends a ${batch}`, { world, runs: { credit }, end, set: LOSS });
  }
  const creditOnce = (watches: boolean) =>
    async function ann() {
      if (watches) await client.watch('credits');
      if ((await client.get('credits')) === null) await client.multi().incr('credits').exec();
    };
  violates(
    END,
    'a transaction arrives after the restart',
    { world, runs: { ann: creditOnce(false) }, end, set: CRASH },
    'MULTI INCR credits EXEC, sent before the crash, runs',
  );
  holds('WATCH guards it', { world, runs: { ann: creditOnce(true) }, end, set: CRASH });
}
