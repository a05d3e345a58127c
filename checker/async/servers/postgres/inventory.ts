/**
 * Detects changes to the parts of a PostgreSQL database that Holds cannot restore between executions: the schema, large objects,
 * materialised views and the tables of extensions.
 */

import { checksumQuery, IS_OF_EXTENSION, USER_RELATIONS } from './catalog.ts';
import type { PostgresClient } from './client.ts';
import { literal } from './sql.ts';

/** A checksum for each object, by a name such as `table public.accounts`. */
type Inventory = Readonly<Record<string, string>>;

/** The catalogs whose rows belong to an object in another one, with the class and the id of that object. */
const DEPENDENT_CATALOGS: Readonly<Record<string, readonly [string, string]>> = {
  pg_attribute: [`'pg_class'`, 'attrelid'],
  pg_depend: ['classid', 'objid'],
  pg_description: ['classoid', 'objoid'],
  pg_enum: [`'pg_type'`, 'enumtypid'],
  pg_foreign_table: [`'pg_class'`, 'ftrelid'],
  pg_index: [`'pg_class'`, 'indexrelid'],
  pg_largeobject_metadata: [`'pg_largeobject'`, 'oid'],
  pg_sequence: [`'pg_class'`, 'seqrelid'],
};

const CATALOGS = `SELECT relname AS name FROM pg_class c JOIN pg_attribute ON attrelid = c.oid AND attname = 'oid'
  WHERE relnamespace = 'pg_catalog'::regnamespace AND relkind = 'r' AND NOT relisshared AND has_table_privilege(c.oid, 'SELECT')`;

const UNSAVED_RELATIONS = `SELECT c.oid, c.oid::regclass::text AS id FROM ${USER_RELATIONS}
  AND (relkind = 'm' AND relispopulated OR relkind IN ('r', 'S') AND ${IS_OF_EXTENSION})
  AND has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'SELECT') AND NOT row_security_active(c.oid)`;

/** VACUUM, TRUNCATE and REINDEX change these columns, but not the definition. */
const PHYSICAL = `'{relfilenode, reltoastrelid, relpages, reltuples, relallvisible, relallfrozen, relfrozenxid, relminmxid, relhasindex,
  relhasrules, relhastriggers, relhassubclass, indcheckxmin, atthasmissing, attmissingval}'::text[]`;

/** Built-in objects have ids below 16384, and so has the schema `public`. */
const definitionsQuery = ([catalog, [kind, id]]: readonly [string, readonly [string, string]]) =>
  `SELECT ${kind}::regclass, ${id}, (to_jsonb(entry) - ${PHYSICAL})::text FROM ${catalog} entry WHERE ${id} >= 16384 OR ${id} = 2200`;

/** Changes with nearly every definition, at a fraction of the cost. Each restoration writes to `pg_class`, so there only names count. */
const versionsQuery = ([catalog, [, id]]: readonly [string, readonly [string, string]]) =>
  `(SELECT sum(${catalog === 'pg_class' ? 'hashtext(oid || relname)' : 'xmin::text::bigint'}) FROM ${catalog} WHERE ${id} >= 16384)`;

/** Returns a function that names the objects that have changed since this call. Unless it is thorough, it may miss some. */
export async function watchUnsaved(client: PostgresClient) {
  const catalogs = await client.rows<{ readonly name: string }>(CATALOGS);
  const ownIds = catalogs.map(({ name }) => [name, [literal(name), 'oid']] as const);
  const definitions = Object.entries({ ...Object.fromEntries(ownIds), ...DEPENDENT_CATALOGS });
  async function inventory(): Promise<Inventory> {
    const relations = await client.rows<Record<'oid' | 'id', string>>(UNSAVED_RELATIONS);
    const queries = [
      ...definitions.map(definitionsQuery),
      ...relations.map(
        ({ oid, id }) => `SELECT 'pg_class', ${oid}, (${checksumQuery(id, `${id}.*`)})`,
      ),
      `SELECT 'pg_largeobject', oid, md5(lo_get(oid)) FROM pg_largeobject_metadata WHERE pg_has_role(lomowner, 'USAGE')`,
    ];
    return client.json(`SELECT coalesce(json_object_agg(type || ' ' || identity, checksum ORDER BY class <> 'pg_class'::regclass, identity), '{}')
      FROM (SELECT class, id, sum(hashtext(part))::text AS checksum FROM (${queries.join(' UNION ALL ')}) parts (class, id, part) GROUP BY 1, 2) objects,
        pg_identify_object(class, id, 0) WHERE identity !~ '(^| )pg_(temp|toast)'`);
  }
  const before = await inventory();
  await client.run(`PREPARE holds_versions AS SELECT ARRAY[${definitions.map(versionsQuery)}]`);
  let unchangedVersions: string | undefined;
  return async (isThorough: boolean): Promise<readonly string[]> => {
    const versions = await client.run('EXECUTE holds_versions');
    if (!isThorough && versions === unchangedVersions) return [];
    const after = await inventory();
    const changed = Object.keys({ ...before, ...after }).filter(
      (object) => before[object] !== after[object],
    );
    if (changed.length === 0) unchangedVersions = versions;
    return changed;
  };
}
