/** Queries PostgreSQL's catalog for the user's tables, sequences and functions, which Holds must save, restore and show to properties. */

import type { PostgresClient } from './client.ts';

export interface PostgresTable {
  /** The name as SQL needs it, with quotes, and with the schema if that is not in the search path. */
  readonly id: string;
  /** False for a partitioned table, whose rows are in its partitions. */
  readonly hasStorage: boolean;
  readonly isPartition: boolean;
  readonly isOwned: boolean;
  /** The quoted names of the columns that can be written. */
  readonly columns: readonly string[];
  readonly generatedColumns: readonly string[];
  readonly primaryKey: readonly string[];
  /** The table itself, and all from which foreign keys lead to it. */
  readonly referrers: readonly string[];
  /** The planner's estimate, which is -1 before the first ANALYZE or VACUUM. */
  readonly estimatedRows: number;
  /** The triggers and rules that `session_replication_role` does not turn off, such as `TRIGGER audit` with the mode `ALWAYS`. */
  readonly alwaysEnabled: readonly { readonly name: string; readonly mode: string }[];
}

export interface Sequence {
  readonly id: string;
  readonly isOwned: boolean;
}

/** The relations that are not those of the system or of a session. */
export const USER_RELATIONS = `pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
  WHERE n.nspname !~ '^pg_' AND n.nspname <> 'information_schema'`;
export const IS_OF_EXTENSION = `EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')`;
const RELATIONS = `${USER_RELATIONS} AND NOT ${IS_OF_EXTENSION}`;

const NAME_AND_OWNER = `c.oid::regclass::text AS id, pg_has_role(c.relowner, 'USAGE') AS "isOwned"`;
const COLUMNS = 'pg_attribute a WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped';

const TABLES = `SELECT ${NAME_AND_OWNER}, c.relkind = 'r' AS "hasStorage", c.relispartition AS "isPartition",
    array(SELECT quote_ident(attname) FROM ${COLUMNS} AND attgenerated = '' ORDER BY attnum) AS columns,
    array(SELECT quote_ident(attname) FROM ${COLUMNS} AND attgenerated <> '' ORDER BY attnum) AS "generatedColumns",
    array(SELECT json_build_object('name', name, 'mode', CASE mode WHEN 'A' THEN 'ALWAYS' ELSE 'REPLICA' END) FROM (
      SELECT format('TRIGGER %I', tgname), tgenabled FROM pg_trigger WHERE tgrelid = c.oid
      UNION ALL SELECT format('RULE %I', rulename), ev_enabled FROM pg_rewrite WHERE ev_class = c.oid
    ) hooks (name, mode) WHERE mode IN ('A', 'R')) AS "alwaysEnabled", c.reltuples AS "estimatedRows",
    array(WITH RECURSIVE chain (id) AS (SELECT c.oid UNION SELECT conrelid FROM pg_constraint JOIN chain ON confrelid = id)
      SELECT id::regclass::text FROM chain) AS referrers,
    array(SELECT quote_ident(attname) FROM ${COLUMNS} AND EXISTS (
      SELECT FROM pg_constraint WHERE conrelid = c.oid AND contype = 'p' AND attnum = ANY (conkey)) ORDER BY attnum) AS "primaryKey"
  FROM ${RELATIONS} AND c.relkind IN ('r', 'p') ORDER BY 1`;

/** The volatile built-in functions listed here have no effect that waits for a commit. */
const WRITING_FUNCTIONS = `SELECT DISTINCT lower(proname) AS name FROM pg_proc WHERE provolatile = 'v'
  AND proname !~ '^(random|gen_random_uuid|uuid_generate_v.*|uuidv.|clock_timestamp|system|nextval|currval|pg_(try_)?advisory_(un)?lock.*)$'`;

/** Changes whenever a relation is created or dropped, and is cheap enough to follow every execution. Built-in objects have lower ids. */
export const RELATIONS_CHECKSUM = `SELECT sum(oid::bigint + relnatts) FROM pg_class
  WHERE oid >= 16384 AND relpersistence <> 't' AND relkind NOT IN ('t', 'i')`;

/** A query whose result depends on the values in these columns, but not on the order of the rows. */
export const checksumQuery = (id: string, columns: string): string =>
  `SELECT count(*) || ':' || coalesce(sum(hashtextextended(ROW(${columns})::text COLLATE "C", 0)), 0) FROM ONLY ${id}`;

/**
 * A cheap query that names the rows of a table if one transaction has written all of them, as after a restoration, and otherwise has no
 * result. It looks at the rows themselves, so it does not matter who changes them or how: a new version of a row has another `xmin`, and
 * the rows with the old one can only become fewer.
 */
export function versionQuery(table: string): string {
  const writer = `(SELECT xmin FROM ${table} LIMIT 1)`;
  return `SELECT concat(count(*), ':', ${writer}) FROM ${table} HAVING bool_and(xmin = ${writer}) IS NOT FALSE`;
}

export const queryTables = (client: PostgresClient) => client.rows<PostgresTable>(TABLES);

/** Properties see the rows of a partition in its parent. */
export const queryVisibleTables = async (client: PostgresClient) =>
  (await queryTables(client)).filter(({ isPartition }) => !isPartition);

export const querySequences = (client: PostgresClient) =>
  client.rows<Sequence>(
    `SELECT ${NAME_AND_OWNER} FROM ${RELATIONS} AND c.relkind = 'S' ORDER BY 1`,
  );

export async function queryWritingFunctions(client: PostgresClient): Promise<ReadonlySet<string>> {
  const rows = await client.rows<{ readonly name: string }>(WRITING_FUNCTIONS);
  return new Set(rows.map(({ name }) => name));
}

/** The name under which properties see a table. */
export const nameOf = ({ id }: PostgresTable): string => id.replaceAll('"', '');
