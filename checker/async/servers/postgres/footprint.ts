/**
 * Asks PostgreSQL which tables a statement reads and writes, so that a counterexample can point out the statements that affect a property.
 */

import type { StatementFootprint } from '../contract.ts';
import type { PostgresClient } from './client.ts';
import { columnNames } from './describe.ts';
import { bytesOf, firstValue, message, queryMessage } from './messages.ts';

/** Built-in relations have lower ids. */
const LOCKS = `SELECT json_agg(ARRAY[replace(relation::regclass::text, '"', ''), mode] ORDER BY relation::regclass::text)
  FROM pg_locks WHERE pid = pg_backend_pid() AND relation >= 16384`;

/**
 * Lets the server parse a statement without running it, which locks the tables that it reads and writes. The footprint is empty if that
 * fails, as it does for several statements, a temporary table, or one that a task has locked.
 */
export async function queryFootprint(
  { control }: PostgresClient,
  server: string,
  source: string,
): Promise<StatementFootprint> {
  const request = bytesOf([
    queryMessage("BEGIN; SET LOCAL lock_timeout = '10ms'"),
    message('P', `\0${source}\0\0\0`),
    message('D', 'S\0'),
    message('S'),
    queryMessage(LOCKS),
    queryMessage('ROLLBACK'),
  ]);
  const [, description = [], locks = []] = await control.exchange(request, 4);
  const modes: readonly (readonly string[])[] = JSON.parse(firstValue(locks) ?? '[]');
  const tables = (isWritten: boolean) =>
    modes.flatMap(([table, mode]) =>
      (mode === 'RowExclusiveLock') === isWritten ? `${server}.${table}` : [],
    );
  return { reads: tables(false), writes: tables(true), columns: columnNames(description) };
}
