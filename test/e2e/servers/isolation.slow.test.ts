import { resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { PoolClient } from 'pg';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { checkTransactions } from '../../../checker/systems/transactions/check-transactions.ts';
import { transactions } from '../../../checker/systems/transactions/transactions.ts';
import { missingPostgres } from '../../support/servers.ts';
import { application, type Mistake, REFUSED } from '../../unit/systems/transactions/application.ts';
import {
  endsIn,
  expectFaultOfDatabase,
  expectStrongest,
  LEVELS,
  pool,
  server,
  startServer,
  stopServer,
  written,
} from './isolation-page.ts';

/** What a mistake may lead to: which of these comes first differs between runs. */
const FOUND: Readonly<Record<Mistake, RegExp>> = {
  'a retry repeats only the second half': /^(forgotten append|half a transaction|two orders)$/,
  'some reads use another connection': /^forgotten append$/,
  'the first append uses another connection': /^(repeated append|half a transaction|two orders)$/,
  'a failed commit is taken for a success': /^(lost append|two orders)$/,
  'a committed transaction is reported as refused': /^dirty read$/,
};

/** What `src/database.ts` of the page exports. */
interface DatabaseOfPage {
  inTransaction<Result>(run: (client: PoolClient) => Promise<Result>): Promise<Result>;
}

const rowsOf = async (table: string): Promise<number> =>
  Number((await pool.query(`SELECT count(*) FROM ${table}`)).rows[0].count);

async function restartWhileRunning(): Promise<void> {
  const root = written('SERIALIZABLE', 1, 'restart');
  const before = await rowsOf('lists');
  const ends = endsIn(root, server.host);
  while ((await rowsOf('lists')) < before + 5) await setTimeout(10);
  await server.restart(2000);
  const [end] = await ends;
  expect(end?.history.some(({ to }) => to === undefined)).toBe(true);
  if (end?.failure !== '') await expectFaultOfDatabase(end?.history ?? []);
}

async function useFunctionOfPage(): Promise<void> {
  process.env['PGHOST'] = server.host;
  process.env['PGUSER'] = 'postgres';
  const path = resolve(written('SERIALIZABLE', 1, 'function'), 'src/database.ts');
  const { inTransaction }: DatabaseOfPage = await import(path);
  await pool.query(
    "CREATE TABLE people (mail text PRIMARY KEY); INSERT INTO people VALUES ('ann')",
  );
  const tries = { 'a key that exists': 0, 'a conflict that stays': 0 };
  const insert = (client: PoolClient, mail: string) =>
    client.query('INSERT INTO people VALUES ($1)', [mail]);
  const exists = inTransaction((client) => {
    tries['a key that exists']++;
    return insert(client, 'ann');
  });
  await expect(exists).rejects.toThrow('duplicate key');
  const conflict = inTransaction((client) => {
    tries['a conflict that stays']++;
    return client.query("DO $$ BEGIN RAISE SQLSTATE '40001'; END $$");
  });
  await expect(conflict).rejects.toMatchObject({ code: '40001' });
  expect(tries).toEqual({ 'a key that exists': 1, 'a conflict that stays': 10 });
  const caught = inTransaction(async (client) => {
    await insert(client, 'bob');
    await insert(client, 'ann').catch(() => {});
  });
  await expect(caught).rejects.toThrow('Nothing was saved');
  expect(await rowsOf('people')).toBe(1);
  await inTransaction((client) => insert(client, 'bob'));
  expect(await rowsOf('people')).toBe(2);
}

describe.skipIf(missingPostgres)('PostgreSQL', { timeout: 900_000 }, () => {
  beforeAll(startServer, 60_000);
  afterAll(stopServer, 60_000);

  for (const [level, strongest] of LEVELS)
    test(`the example of the page at ${level}`, { tags: ['full'] }, () =>
      expectStrongest(level, strongest, 1),
    );

  test(
    'the example of the page while the server stops and starts again',
    { tags: ['full'] },
    restartWhileRunning,
  );

  test(
    'the transaction function of the page saves all or throws, and tries again only after a conflict',
    useFunctionOfPage,
  );

  test.each(Object.entries(FOUND))('%s', async (mistake, found) => {
    const history = await transactions(application(pool, mistake as Mistake), {
      isRefusal: (error) => error === REFUSED,
    });
    const { outcome, anomaly } = checkTransactions(history);
    expect({ outcome, anomaly }).toEqual({
      outcome: 'violated',
      anomaly: expect.stringMatching(found),
    });
  });
});
