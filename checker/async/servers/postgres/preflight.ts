/**
 * The preconditions that a PostgreSQL database must meet before Holds may rewrite it, and the lock that lets only one check use it at a
 * time. Nothing here writes to it.
 */

import { ModelError } from '../../../language/errors.ts';
import { LOCK_WAIT_SECONDS, MAX_ROWS } from '../database.ts';
import type { Endpoint } from '../url.ts';
import { poll } from '../waiting.ts';
import { querySequences, queryTables } from './catalog.ts';
import { APPLICATION_NAME, type PostgresClient, StatementError } from './client.ts';

const OLDEST_VERSION = 14;

/** How long another test file may take to close its connections after its check. */
const CLOSING_SECONDS = 3;

/** The first key of Holds's advisory locks: "hold" in ASCII. The second is 0 for the database, or a waiting check's backend pid. */
const LOCKS = 0x686f6c64;

export function requireTestName({ label }: Endpoint, database: string): void {
  if (/(^|[^a-z])tests?([^a-z]|$)/i.test(database)) return;
  throw new ModelError(
    `${label}: Holds rewrites the database thousands of times, so it accepts only one with the word "test" in its name, and "${database}" lacks it. Create a database for tests, such as app_test.`,
  );
}

/** A connection pooler may lead to a database with another name than the URL has. */
export async function requireSuitableServer(client: PostgresClient, endpoint: Endpoint) {
  requireTestName(endpoint, (await client.run('SELECT current_database()')) ?? '');
  const version = Math.floor(Number(await client.run('SHOW server_version_num')) / 10_000);
  client.version = version;
  if (version < OLDEST_VERSION)
    throw new ModelError(
      `${endpoint.label}: the server has version ${version}. Use PostgreSQL ${OLDEST_VERSION} or later.`,
    );
  if ((await client.run('SHOW transaction_read_only')) === 'on')
    throw new ModelError(
      `${endpoint.label}: the database is read-only, so Holds could not restore it. Use a database for tests.`,
    );
}

/** Marks connections as those of a check, which are idle while another check has the lock. */
export async function registerConnections(
  client: PostgresClient,
  pids: readonly number[],
): Promise<void> {
  await client.run(
    `SELECT pg_advisory_lock_shared(${LOCKS}, pid) FROM unnest('{${pids}}'::int[]) pid WHERE pid <> 0`,
  );
}

export const tryLock = async (client: PostgresClient): Promise<boolean> =>
  (await client.run(`SELECT pg_try_advisory_lock(${LOCKS}, 0)`)) === 't';

/** Polls, because a statement that waits would keep the other check's VACUUM from removing rows. */
export async function acquireLock(
  client: PostgresClient,
  { label }: Endpoint,
  signal?: AbortSignal,
) {
  const waiting = { seconds: LOCK_WAIT_SECONDS, interval: 100, signal };
  if (await poll(() => tryLock(client), waiting)) return;
  throw new ModelError(
    `${label}: another check has been using this database for ${LOCK_WAIT_SECONDS / 60} minutes. Give each test file a database of its own.`,
  );
}

/** @param ownPids those of the check's intercepted connections */
export async function requireNoOtherClients(
  client: PostgresClient,
  { label }: Endpoint,
  ownPids: () => readonly number[],
  signal?: AbortSignal,
): Promise<void> {
  let others: readonly { readonly pid: number }[] = [];
  const hasNoOthers = async () => {
    // A role sees no backend type for other roles, but background workers have no user.
    others = await client.rows(`SELECT pid FROM pg_stat_activity
      WHERE datname = current_database() AND coalesce(backend_type = 'client backend', usename IS NOT NULL)
        AND application_name <> '${APPLICATION_NAME}' AND pid <> ALL ('{${ownPids()}}'::int[])
        AND pid::oid NOT IN (SELECT objid FROM pg_locks WHERE locktype = 'advisory' AND classid = ${LOCKS})`);
    return others.length === 0;
  };
  if (await poll(hasNoOthers, { seconds: CLOSING_SECONDS, interval: 20, signal })) return;
  throw new ModelError(
    `${label}: the database has connections that Holds cannot control (pid ${others.map(({ pid }) => pid).join(', ')} in pg_stat_activity), so its data may matter to someone. Close other programs that use it. If they belong to another test file, give each file a database, or run Vitest with --no-file-parallelism. If they belong to this process, turn TLS off, and call postgres() before they connect.`,
  );
}

/** Also turns triggers and foreign keys off for Holds's own connection. */
export async function requireRights(client: PostgresClient, { label }: Endpoint): Promise<void> {
  const rightsError = (right: string) =>
    new ModelError(
      `${label}: Holds cannot restore the data, because the role ${right}. Connect as a superuser of a server for tests, or pass postgres(url, { reset }).`,
    );
  await client.run('SET session_replication_role = replica').catch((error) => {
    throw error instanceof StatementError
      ? rightsError('may not set session_replication_role')
      : error;
  });
  const relations = [...(await queryTables(client)), ...(await querySequences(client))];
  const foreign = relations.find(({ isOwned }) => !isOwned);
  if (foreign) throw rightsError(`does not own ${foreign.id}`);
  if ((await client.run(`SELECT has_database_privilege(current_database(), 'TEMP')`)) !== 't')
    throw rightsError('may not create temporary tables');
}

export async function requireFewRows(client: PostgresClient, { label }: Endpoint): Promise<void> {
  const counts = (await queryTables(client))
    .filter(({ hasStorage }) => hasStorage)
    .map(({ id }) => `((SELECT count(*) FROM (SELECT FROM ONLY ${id} LIMIT ${MAX_ROWS + 1}) t))`);
  const rows = await client.run(`SELECT sum(n) FROM (VALUES ${['(0)', ...counts]}) counts (n)`);
  if (Number(rows) <= MAX_ROWS) return;
  throw new ModelError(
    `${label}: the database has more than ${MAX_ROWS.toLocaleString('en')} rows, so its data may matter to someone. Use a database with only the rows that the test needs.`,
  );
}
