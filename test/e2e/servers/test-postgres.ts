import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import pg from 'pg';
import { freePort, postgres, postgresVersion } from '../../support/servers.ts';

/** It has characters that a URL must encode. */
export const PASSWORD = 'hush/hush@42';

/** Before version 15, only a superuser may set `session_replication_role`, which Holds needs to restore the rows. */
export const needsSuperuser = postgresVersion < 15;

/** The method `md5` uses SCRAM unless the role's password is stored as MD5. */
const ACCESS = `local all all trust
host all plain 127.0.0.1/32 password
host all all 127.0.0.1/32 md5
`;

/** Starts a PostgreSQL server on the loopback address that asks for passwords. */
export async function testPostgres() {
  const port = await freePort();
  const folder = mkdtempSync(join(tmpdir(), 'holds-access-'));
  const access = join(folder, 'pg_hba.conf');
  writeFileSync(access, ACCESS);
  // The server may run as another user.
  chmodSync(folder, 0o755);
  const server = await postgres(
    'listen_addresses=127.0.0.1',
    `port=${port}`,
    `hba_file=${access}`,
    'autovacuum=off',
  );

  /** Runs statements on a connection of their own, and returns the rows of the last. */
  async function sql(database: string, text: string): Promise<Record<string, unknown>[]> {
    const client = new pg.Client({ host: server.host, port, user: 'postgres', database });
    await client.connect();
    const results = await client.query(text).finally(() => client.end());
    return [results].flat().at(-1)?.rows ?? [];
  }

  await sql('postgres', `ALTER ROLE postgres PASSWORD '${PASSWORD}'`);
  await sql('postgres', 'CREATE DATABASE app_test');
  const urlOf = (database: string, user = 'postgres', password = PASSWORD) =>
    `postgres://${user}:${encodeURIComponent(password)}@127.0.0.1:${port}/${database}`;
  return {
    ...server,
    port,
    sql,
    urlOf,
    url: urlOf('app_test'),
    /** Replaces everything in `app_test`. */
    seed: (text: string) =>
      sql('app_test', `DROP SCHEMA public CASCADE; CREATE SCHEMA public; ${text}`),
    /** Creates the role `owner`, which is no superuser, but has the right that Holds needs if the server can grant it. */
    async createOwner() {
      await sql('postgres', `CREATE ROLE owner LOGIN PASSWORD '${PASSWORD}'`);
      if (!needsSuperuser)
        await sql('postgres', 'GRANT SET ON PARAMETER session_replication_role TO owner');
    },
    /** Every write uses up a transaction id, even one to a temporary table. */
    nextTransactionId: () =>
      sql('postgres', 'SELECT pg_snapshot_xmax(pg_current_snapshot())::text'),
    async stop() {
      await server.stop();
      rmSync(folder, { recursive: true });
    },
  };
}

export type TestPostgres = Awaited<ReturnType<typeof testPostgres>>;
