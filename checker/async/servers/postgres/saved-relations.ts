/** Builds the SQL with which `Backup` saves, compares and restores one PostgreSQL table or sequence between executions. */

import { checksumQuery, type PostgresTable, type Sequence, versionQuery } from './catalog.ts';
import type { PostgresClient } from './client.ts';
import { literal } from './sql.ts';

export interface SavedRelation {
  readonly id: string;
  /** A cheap query whose result changes whenever the relation does. Without a result, the relation counts as changed. */
  readonly probe: string;
  /** A query whose result depends only on the contents. */
  readonly checksum: string;
  /** The statements that delete all rows. Undefined for a sequence. */
  readonly deleteSql?: string;
  /** The statements that replace the contents with the saved ones. */
  readonly restoreSql: string;
  /** The tables to truncate together with this one, instead of emptying and vacuuming it. */
  readonly truncates?: readonly string[];
  /** Whether VACUUM must count the rows again after a restoration. */
  readonly needsRecount?: boolean;
  /** The statements of `restoreSql` for `psql`, without Holds's temporary tables. */
  readonly dump: string;
}

/** With these settings, the text of a value is exact, and every session reads it in the same way. */
export const EXACT_TEXT = `SET LOCAL DateStyle = ISO; SET LOCAL IntervalStyle = postgres`;

export const tableChecksum = ({ id, columns, generatedColumns }: PostgresTable): string =>
  checksumQuery(id, [...columns, ...generatedColumns].join());

export const sequenceChecksum = ({ id }: Sequence): string =>
  `SELECT last_value || ', ' || is_called FROM ${id}`;

/**
 * VACUUM records that a table is empty, and with other statistics a statement gets another plan and takes other locks. This returns the
 * statements that put them back, or nothing if the role may not write to the catalog.
 */
const statisticsOf = (id: string) => `SELECT string_agg(concat(
    format('UPDATE pg_class SET relpages = %s, reltuples = %s, relallvisible = %s WHERE oid = %s', relpages, reltuples, relallvisible, oid),
    CASE WHEN relname NOT IN (SELECT tablename FROM pg_stats) THEN '; DELETE FROM pg_statistic WHERE starelid = ' || oid END), ';')
  FROM pg_class WHERE (oid = ${id} OR oid IN (SELECT indexrelid FROM pg_index WHERE indrelid = ${id})) AND has_table_privilege('pg_class', 'UPDATE')`;

/** Copies the rows to a temporary table. */
export async function saveTable(
  client: PostgresClient,
  table: PostgresTable,
  all: readonly PostgresTable[],
): Promise<SavedRelation> {
  const { id, columns, alwaysEnabled, referrers, estimatedRows } = table;
  const copy = `pg_temp.holds_copy_${all.indexOf(table)}`;
  const statistics = await client.run(statisticsOf(`${literal(id)}::regclass`));
  const isPlain = (name: string) => all.find(({ id }) => id === name)?.alwaysEnabled.length === 0;
  // TRUNCATE is slower, but it is the only way for another role to make a table look as if it had never been analysed.
  const isTruncated = !statistics && estimatedRows < 0 && referrers.every(isPlain);
  const cells = columns.map((column) => `format('%L', ${column})`);
  const rows = await client.json<readonly string[]>(
    `CREATE TABLE ${copy} AS SELECT ${columns} FROM ONLY ${id}; ${EXACT_TEXT};
    SELECT to_json(array(SELECT array_to_string(ARRAY[${cells}]::text[], ', ') FROM ${copy}))`,
  );
  const withoutTriggers = (...statements: readonly string[]) =>
    [
      ...alwaysEnabled.map(({ name }) => `ALTER TABLE ONLY ${id} DISABLE ${name}`),
      ...statements,
      ...alwaysEnabled.map(({ name, mode }) => `ALTER TABLE ONLY ${id} ENABLE ${mode} ${name}`),
    ].join(';\n');
  const remove = `DELETE FROM ONLY ${id}`;
  const insert = `INSERT INTO ${id} ${columns.length > 0 ? `(${columns})` : ''} OVERRIDING SYSTEM VALUE`;
  return {
    id,
    probe: versionQuery(`ONLY ${id}`),
    checksum: tableChecksum(table),
    deleteSql: withoutTriggers(remove),
    restoreSql: withoutTriggers(remove, `${insert} TABLE ${copy}`, statistics ?? ''),
    truncates: isTruncated ? referrers : [],
    needsRecount: !statistics && estimatedRows > 0,
    dump: withoutTriggers(
      remove,
      ...rows.map((row) => `${insert} ${row ? `VALUES (${row})` : 'SELECT'}`),
    ),
  };
}

export async function saveSequence(
  client: PostgresClient,
  sequence: Sequence,
): Promise<SavedRelation> {
  const { id } = sequence;
  const probe = sequenceChecksum(sequence);
  const restoreSql = `SELECT setval(${literal(id)}, ${await client.run(probe)})`;
  return { id, probe, checksum: probe, restoreSql, dump: restoreSql };
}
