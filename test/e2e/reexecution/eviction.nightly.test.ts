/** Clients that are still alive when Holds closes their connections as unused. */

import type { Redis } from 'ioredis';
import type pg from 'pg';
import postgresJs from 'postgres';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { ignore } from './clients.ts';
import { checkSituation, describeSituations, type Setup } from './setup.ts';

const MESSAGE = 'Holds closed those that seemed unused';

function evictedClients({ db, cache, database, newPool, newRedis }: Setup): void {
  // During a slow call, the pools would close their idle connections themselves.
  const run = (ann: () => Promise<unknown>) =>
    checkSituation({ world: { db, cache }, tasks: { ann }, set: { slowCall: 0 } });
  const newSql = () => postgresJs(database.url, { max: 1, fetch_types: false });
  let pools: Record<'queried' | 'ended' | 'checked', pg.Pool>;
  let sqls: Record<'queried' | 'ended', postgresJs.Sql>;
  let redis: Redis;

  beforeAll(async () => {
    await run(async () => {
      pools = { queried: newPool(), ended: newPool(), checked: newPool() };
      sqls = { queried: newSql(), ended: newSql() };
      redis = newRedis();
      await redis.get('key');
      for (const pool of Object.values(pools)) await pool.query('SELECT 1');
      for (const sql of Object.values(sqls)) await sql`SELECT 1`;
    });
    let leaked = 0;
    async function leak() {
      for (let count = 0; count < 8; count++, leaked++)
        await newPool().on('error', ignore).query('SELECT 1');
    }
    while (leaked < 40) await run(leak);
  }, 60_000);

  test('a pool of pg fails one query, and then reconnects', async () => {
    onTestFinished(() => pools.queried.end());
    await expect(pools.queried.query('SELECT 1')).rejects.toThrow(MESSAGE);
    expect((await pools.queried.query('SELECT 1 AS one')).rows).toEqual([{ one: 1 }]);
  });

  test('postgres.js fails one query, and then reconnects', async () => {
    onTestFinished(() => sqls.queried.end());
    await expect(sqls.queried`SELECT 1`).rejects.toHaveProperty(
      'cause.message',
      expect.stringContaining(MESSAGE),
    );
    expect([...(await sqls.queried`SELECT 1 AS one`)]).toEqual([{ one: 1 }]);
  });

  test('ioredis reconnects, and repeats its command', async () => {
    onTestFinished(() => redis.disconnect());
    expect(await redis.ping()).toBe('PONG');
  });

  test('a client ends without an error', async () => {
    await expect(pools.ended.end()).resolves.toBeUndefined();
    await expect(sqls.ended.end()).resolves.toBeUndefined();
  });

  test('a later check that uses the connection is rejected, even if its task catches errors', async () => {
    await expect(run(() => pools.checked.query('SELECT 1').catch(ignore))).rejects.toThrow(MESSAGE);
  });
}

await describeSituations({ evictedClients });
