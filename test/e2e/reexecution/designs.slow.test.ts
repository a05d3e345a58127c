// Snapshots, live fakes and a real server must agree, except as docs/reference/faults.md says.
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { check } from '../../../checker/commands/library/check.ts';
import {
  caller,
  inEveryOrder,
  invariant,
  onCrash,
  postgres,
  spec,
} from '../../../checker/index.ts';
import { hasNewSeed, SEED } from '../../support/samples.ts';
import { missingPostgres } from '../../support/servers.ts';
import { PASSWORD, type TestPostgres, testPostgres } from '../servers/test-postgres.ts';
import { ignore } from './clients.ts';
import { DESIGNS, type Design, type Session, type Store } from './designs.ts';
import { sleep } from './setup.ts';

class FakeStore implements Store {
  cells: Record<string, number> = { n: 0, mark: 0, token: 0 };
  fence = 0;
  async get(key: string) {
    return this.cells[key] ?? 0;
  }
  async put(key: string, value: number) {
    this.cells[key] = value;
  }
  async add(key: string, amount: number) {
    this.cells[key] = (this.cells[key] ?? 0) + amount;
    return this.cells[key];
  }
  async swap(key: string, expected: number, value: number) {
    if (this.cells[key] !== expected) return false;
    this.cells[key] = value;
    return true;
  }
  async addOnce(key: string) {
    if ((await this.add(key, 1)) === 1) await this.add('n', 1);
  }
  async putFenced(token: number, value: number) {
    if (token >= this.fence) [this.fence, this.cells['n']] = [token, value];
  }
}

class FakeSession implements Session {
  owner: string | undefined;
  async lock() {
    while (!(await this.tryLock())) await sleep(5);
  }
  async tryLock() {
    this.owner ??= caller();
    return this.owner === caller();
  }
  async unlock() {
    this.owner = undefined;
  }
  [onCrash]() {
    this.owner = undefined;
  }
}

let server: TestPostgres;
let pool: pg.Pool;

const query = async (text: string, ...values: unknown[]) =>
  (await pool.query(text, values)).rows[0];

const realStore: Store = {
  get: async (key) => (await query('SELECT value FROM cells WHERE key = $1', key)).value,
  put: (key, value) => query('UPDATE cells SET value = $2 WHERE key = $1', key, value),
  add: async (...values) =>
    (await query('UPDATE cells SET value = value + $2 WHERE key = $1 RETURNING *', ...values))
      .value,
  swap: (...values) =>
    query('UPDATE cells SET value = $3 WHERE key = $1 AND value = $2 RETURNING *', ...values).then(
      Boolean,
    ),
  addOnce: (key) =>
    query(
      `WITH first AS (INSERT INTO cells VALUES ($1, 1) ON CONFLICT DO NOTHING RETURNING 1)
       UPDATE cells SET value = value + 1 FROM first WHERE key = 'n'`,
      key,
    ),
  putFenced: (...values) =>
    query("UPDATE cells SET fence = $1, value = $2 WHERE key = 'n' AND $1 >= fence", ...values),
};

async function runOnServer({ run }: Design): Promise<void> {
  let client: pg.PoolClient | undefined;
  const call = (name: string) => async () => {
    client ??= await pool.connect();
    return (await client.query(`SELECT ${name}(1)`)).rows[0][name];
  };
  const session = {
    lock: call('pg_advisory_lock'),
    tryLock: call('pg_try_advisory_lock'),
    unlock: call('pg_advisory_unlock'),
  };
  await run(realStore, session).catch((error) => {
    client?.release(true);
    throw error;
  });
  client?.release();
}

const ONCE = 'the effect happens once';
const twice = (attempt: () => Promise<unknown>) => attempt().catch(attempt).then(ignore);
const fakes = () => ({ store: new FakeStore(), session: new FakeSession() });

function specsOf(design: Design) {
  const [name, about] = ['design', 'an effect that is retried'];
  const tasks = {
    ann: ({ store, session }: { store: Store; session: Session }) =>
      twice(() => design.run(store, session)),
  };
  const db = postgres<{ cells: { key: string; value: number }[] }>(server.url);
  const ann = () => twice(() => runOnServer(design));
  return [
    spec(inEveryOrder({ name, world: fakes(), tasks }), {
      about,
      properties: [
        invariant(ONCE, ({ ann, store }) => ann.at !== 'done' || store.cells['n'] === 1),
      ],
    }),
    spec(inEveryOrder({ name, world: fakes, tasks }), {
      about,
      properties: [
        invariant(ONCE, ({ ann, store }) => ann.at !== 'done' || store.cells['n'] === 1),
      ],
    }),
    spec(inEveryOrder({ name, world: { db }, tasks: { ann } }), {
      about,
      properties: [
        invariant(
          ONCE,
          ({ ann, db }) =>
            ann.at !== 'done' || db.cells.some(({ key, value }) => key === 'n' && value === 1),
        ),
      ],
    }),
  ];
}

describe.skipIf(missingPostgres)('snapshots, live fakes and PostgreSQL', () => {
  beforeAll(async () => {
    server = await testPostgres();
    // Each loss needs a new connection, and MD5 logs in faster than SCRAM.
    await server.seed(`CREATE TABLE cells (key text PRIMARY KEY, value int DEFAULT 0, fence int DEFAULT 0);
      INSERT INTO cells VALUES ('n'), ('mark'), ('token');
      SET password_encryption = 'md5'; ALTER ROLE postgres PASSWORD '${PASSWORD}'`);
    pool = new pg.Pool({ connectionString: server.url });
    pool.on('error', ignore).on('connect', (client) => client.on('error', ignore));
  });
  afterAll(() => pool.end().then(server.stop));

  describe.each([
    [{ loss: 1 }, 'a look before the write'],
    [{ crash: 1, restart: 1 }, 'work that is skipped if the lock is taken'],
  ])('under %j', (set, chosen) => {
    // A new seed tries each design under one of the two faults.
    const isDrawn = (index: number) => hasNewSeed && (index + SEED) % 2 === Number('loss' in set);
    const designs = Object.entries(DESIGNS).filter(
      ([name], index) => name === chosen || isDrawn(index),
    );
    test.each(designs)('%s', async (_, design) => {
      const verdicts = [];
      for (const subject of specsOf(design)) {
        const { outcome, counterexample } = await check(subject, { set });
        expect(counterexample?.property ?? ONCE).toBe(ONCE);
        verdicts.push(outcome);
      }
      const { verdict, onFakes = verdict } = design;
      expect(verdicts).toEqual([onFakes, onFakes, verdict]);
      // A violation ends the check at once, possibly with a late request outstanding.
      await expect
        .poll(() => server.sql('app_test', LEFTOVERS), { timeout: 20_000 })
        .toEqual([{ sessions: pool.idleCount, locks: 0, changes: 0 }]);
    });
  });
});

const LEFTOVERS = `SELECT
  (SELECT count(*) FROM pg_stat_activity WHERE client_addr IS NOT NULL)::int AS sessions,
  (SELECT count(*) FROM pg_locks WHERE locktype IN ('advisory', 'transactionid'))::int AS locks,
  (SELECT count(*) FROM cells WHERE value <> 0)::int AS changes`;
