/**
 * Reads the committed rows of a real PostgreSQL database as plain data, which is the state that properties see. Hidden metadata keeps exact
 * numbers and primary keys for traces.
 */

import { ModelError } from '../../../language/errors.ts';
import { parseExactJson } from '../../../language/exact-json.ts';
import { withDetails } from '../server-data.ts';
import { nameOf, type PostgresTable, queryVisibleTables } from './catalog.ts';
import type { PostgresClient } from './client.ts';

type RowsByTable = Record<string, unknown>;

/** A query for the committed rows of these tables, each sorted by its primary key. */
export function rowsQuery(tables: readonly PostgresTable[]): string {
  const queries = tables.map(({ id, primaryKey }) => {
    const order = primaryKey.length > 0 ? primaryKey.join() : 'holds_row::text';
    return `(SELECT coalesce(json_agg(holds_row ORDER BY ${order}), '[]') FROM ${id} holds_row)`;
  });
  return `SELECT to_json(ARRAY[${queries}]::json[])`;
}

const digitsOf = (number: string) => number.replace(/e.*|\D/gi, '').replace(/^0+|0+$/g, '');

/** Whether a double has all the digits of this number. Only floating-point columns print an exponent. */
function isExact(token: string): boolean {
  const number = Number(token);
  if (digitsOf(token) !== digitsOf(String(number))) return false;
  return !/^-?\d{16,}$/.test(token) || BigInt(token) === BigInt(number);
}

/** Properties do arithmetic, so they get a long fraction rounded. */
const isSafeAsNumber = (token: string) =>
  Math.abs(Number(token)) <= Number.MAX_SAFE_INTEGER || isExact(token);

export async function readRows(
  client: PostgresClient,
  tables: readonly PostgresTable[],
  query = rowsQuery(tables),
): Promise<RowsByTable> {
  const text = String(await client.run(query));
  const byTable = (rows: unknown) =>
    Object.fromEntries(tables.map((table, index) => [nameOf(table), Object(rows)[index]]));
  // A double represents any 15 digits exactly.
  if (!/[\d.]{16}/.test(text)) return withDetails(byTable(JSON.parse(text)), { tables });
  const exact = byTable(parseExactJson(text, isExact));
  return withDetails(byTable(parseExactJson(text, isSafeAsNumber)), { exact, tables });
}

const EXCLUSIVELY_LOCKED = `SELECT relation::regclass::text AS id FROM pg_locks
  WHERE mode = 'AccessExclusiveLock' AND locktype = 'relation'
    AND database = (SELECT oid FROM pg_database WHERE datname = current_database())`;

/** Reads whatever tables exist now. Reading one that a task has locked would wait forever, so it becomes an error to access it. */
export async function readCurrentTables(
  client: PostgresClient,
  server: string,
): Promise<RowsByTable> {
  const [tables, locks] = await Promise.all([
    queryVisibleTables(client),
    client.rows<{ readonly id: string }>(EXCLUSIVELY_LOCKED),
  ]);
  const isLocked = (table: PostgresTable) => locks.some(({ id }) => id === table.id);
  const unlocked = tables.filter((table) => !isLocked(table));
  const data = await readRows(client, unlocked);
  for (const name of tables.filter(isLocked).map(nameOf))
    Object.defineProperty(data, name, {
      get() {
        throw new ModelError(
          `A property reads ${server}.${name} while a task holds an exclusive lock on that table. Check it with atEnd instead.`,
        );
      },
    });
  return data;
}
