import { Redis, type RedisOptions } from 'ioredis';
import pg from 'pg';
import postgresJs from 'postgres';
import { onTestFinished } from 'vitest';
import { checkSituation, type Setup, type Situation } from './setup.ts';

export const ignore = () => {};

/** The violated property or the outcome, and then the codes of the warnings, apart from those about the tasks' timers. */
export async function verdictOf(situation: Situation): Promise<string> {
  const { outcome, counterexample, diagnostics } = await checkSituation(situation);
  const codes = diagnostics.map(({ code }) => code);
  return [counterexample?.property ?? outcome, ...codes].join(', ');
}

/** Creates clients and functions that last for one test. */
export function clientsOf({ database, redisUrl, newPool, seed }: Setup) {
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
    async redis(options: Pick<RedisOptions, 'protocol' | 'retryStrategy'> = {}) {
      const client = new Redis(redisUrl, options);
      onTestFinished(() => client.disconnect());
      await client.ping();
      return client;
    },
  };
}

export const valueOf = async (client: pg.Pool | pg.Client, expression: string): Promise<unknown> =>
  (await client.query(`SELECT ${expression} AS value`)).rows[0].value;
