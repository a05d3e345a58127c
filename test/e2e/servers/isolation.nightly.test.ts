/** Runs the example of the page on transaction isolation against PostgreSQL. */

import { execFile } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Pool, type PoolClient } from 'pg';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { checkTransactions } from '../../../checker/systems/transactions/check-transactions.ts';
import type { RecordedTransaction } from '../../../checker/systems/transactions/transaction.ts';
import { transactions } from '../../../checker/systems/transactions/transactions.ts';
import { follow, pages, write } from '../../support/pages.ts';
import { missingPostgres, type Postgres, postgres } from '../../support/servers.ts';
import { application, type Mistake, REFUSED } from '../../unit/systems/transactions/application.ts';
import { isCycleIn } from '../../unit/systems/transactions/cycle-in-lists.ts';

const PAGE = pages.get('docs/real-code/transaction-isolation-testing.md') ?? '';

/** The strongest level that its test names when it fails, for each level of PostgreSQL. */
const STRONGEST = {
  'READ COMMITTED': 'is read committed.',
  'REPEATABLE READ': 'is snapshot isolation.',
  SERIALIZABLE: undefined,
};

const folder = join('test', `.docs-transactions-${process.pid}`);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Writes the files of the page for a level of PostgreSQL. Its test also writes what it has recorded. */
function written(level: string, name = level.replace(' ', '-')): string {
  const files = [...follow(PAGE).files].map(([path, code]): [string, string] => {
    const text = code
      .replace('ISOLATION LEVEL SERIALIZABLE', `ISOLATION LEVEL ${level}`)
      .replace(
        /^ +expect\(history/m,
        `  process.getBuiltinModule('fs').writeFileSync(import.meta.filename + '.json', JSON.stringify(history));\n$&`,
      );
    return [path, text];
  });
  const root = join(folder, name);
  // Otherwise Vitest would take the configuration of this project.
  write(root, new Map([['vitest.config.ts', 'export default {};\n'], ...files]));
  return root;
}

/** What Vitest reports of a test file, as far as it is needed here. */
interface Report {
  readonly testResults: readonly {
    readonly name: string;
    readonly assertionResults: readonly { readonly failureMessages: readonly string[] }[];
  }[];
}

let server: Postgres;
let pool: Pool;

/** How a test has ended. */
interface Ended {
  /** Why it has failed; empty if it has passed. */
  readonly failure: string;
  /** What it has recorded. */
  readonly history: readonly RecordedTransaction[];
}

/** Runs the tests in a folder. */
async function endsIn(root: string, host: string): Promise<readonly Ended[]> {
  const report = join(root, 'report.json');
  const words = ['run', '--root', root];
  const env = { ...process.env, PGHOST: host, PGUSER: 'postgres' };
  // It fails where a test does; the report says so, too.
  const isPassed = await promisify(execFile)(
    process.execPath,
    [
      'node_modules/vitest/vitest.mjs',
      ...words,
      '--reporter',
      'json',
      '--outputFile',
      resolve(report),
    ],
    { env },
  ).then(
    () => true,
    () => false,
  );
  const { testResults }: Report = JSON.parse(readFileSync(report, 'utf8'));
  const ends = testResults.map(({ name, assertionResults }) => ({
    failure: assertionResults.flatMap(({ failureMessages }) => failureMessages).join(),
    history: JSON.parse(readFileSync(`${name}.json`, 'utf8')),
  }));
  // Errors outside the tests make it fail, too.
  expect(isPassed).toBe(ends.every(({ failure }) => failure === ''));
  return ends;
}

/** PostgreSQL itself commits a write skew now and then. Then its lists show it, too. */
const expectFaultOfDatabase = async (history: readonly RecordedTransaction[]) => {
  const { anomaly, contradiction } = checkTransactions(history);
  expect(anomaly).toBe('write skew');
  const { rows } = await pool.query('SELECT key, list FROM lists');
  const lists = new Map(rows.map(({ key, list }) => [key, list]));
  expect(isCycleIn(lists, contradiction)).toBe(true);
};

async function expectStrongest(level: string, strongest: string | undefined) {
  const ends = await endsIn(written(level), server.host);
  expect(ends).toHaveLength(1);
  for (const { failure, history } of ends)
    if (strongest !== undefined)
      expect(failure).toContain(`The strongest level that the history satisfies ${strongest}`);
    else if (failure !== '') await expectFaultOfDatabase(history);
}

async function startServer(): Promise<void> {
  // Each run has deadlocks, and by default the server waits a second before it looks for one.
  server = await postgres('deadlock_timeout=20ms');
  pool = new Pool({ host: server.host, user: 'postgres', max: 20 });
  // The server restarts.
  pool.on('error', () => {});
  await pool.query(/^CREATE TABLE.*$/m.exec(PAGE)?.[0] ?? '');
}

async function stopServer(): Promise<void> {
  await pool.end();
  await server.stop();
}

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
  const root = written('SERIALIZABLE', 'restart');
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
  const path = resolve(written('SERIALIZABLE', 'function'), 'src/database.ts');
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

  test.each(Object.entries(STRONGEST))('the example of the page at %s', expectStrongest);

  test('the example of the page while the server stops and starts again', restartWhileRunning);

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
