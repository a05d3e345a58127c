/**
 * Asks PostgreSQL which tables a statement reads and writes, so that a counterexample can point out the statements that affect a property.
 */

import type { StatementFootprint } from '../contract.ts';
import type { PostgresClient } from './client.ts';
import { columnNames } from './describe.ts';

/** Built-in relations have lower ids. */
const LOCKS = `SELECT json_agg(ARRAY[replace(relation::regclass::text, '"', ''), mode] ORDER BY relation::regclass::text)
  FROM pg_locks WHERE pid = pg_backend_pid() AND relation >= 16384`;

/** Parsing a statement locks the tables that it reads and writes. The footprint is empty if that fails. */
export async function queryFootprint(
  client: PostgresClient,
  server: string,
  source: string,
): Promise<StatementFootprint> {
  const { description, result } = await client.describe(source, LOCKS);
  const modes: readonly (readonly string[])[] = JSON.parse(result ?? '[]');
  const tables = (isWritten: boolean) =>
    modes.flatMap(([table, mode]) =>
      (mode === 'RowExclusiveLock') === isWritten ? `${server}.${table}` : [],
    );
  return { reads: tables(false), writes: tables(true), columns: columnNames(description) };
}
