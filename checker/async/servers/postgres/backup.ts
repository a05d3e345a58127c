/**
 * Saves the rows and sequences of a real PostgreSQL database, and restores them after each execution, so that all executions begin with the
 * same data.
 */

import { ModelError } from '../../../language/errors.ts';
import { type BackupFile, BackupFiles, removeBackupFile, shellWords } from '../backup-file.ts';
import type { Endpoint } from '../url.ts';
import { querySequences, queryTables } from './catalog.ts';
import { type PostgresClient, StatementError } from './client.ts';
import { bytesOf, queryMessage } from './messages.ts';
import { END_OWN_BACKENDS } from './own-backends.ts';
import {
  EXACT_TEXT,
  type SavedRelation,
  saveSequence,
  saveTable,
  sequenceChecksum,
  tableChecksum,
} from './saved-relations.ts';
import { literal } from './sql.ts';

/** A table or sequence with its checksum at the start of the check. */
type Checksummed = SavedRelation & { readonly originalChecksum: string | undefined };

type Probes = readonly (string | null)[];

const arrayOf = (queries: readonly string[]) =>
  `ARRAY[${queries.map((query) => `(${query})`)}]::text[]`;

/** Autovacuum may change the statistics of a table that no task writes to, so they count too. */
const probeQuery = (relations: readonly SavedRelation[]) => `SELECT to_json(array(
  SELECT probe || ':' || (SELECT reltuples FROM pg_class WHERE oid = id)
  FROM unnest(${arrayOf(relations.map(({ probe }) => probe))}, ARRAY[${relations.map(({ id }) => literal(id))}]::regclass[]) parts (probe, id)))`;

const vacuum = (tables: readonly SavedRelation[]) =>
  tables.length > 0
    ? [`VACUUM (INDEX_CLEANUP ON, PROCESS_TOAST false) ${tables.map(({ id }) => id)}`]
    : [];

const DUMP_SETTINGS = `SELECT format('SET client_encoding = UTF8; SET session_replication_role = replica; SELECT set_config(''search_path'', %L, false)', current_setting('search_path'))`;

/** The command changes nothing unless it can load the whole file. */
function backupFilesOf(endpoint: Endpoint): BackupFiles {
  const { connectOptions: to, database, user } = endpoint;
  const [host = '', port = ''] =
    'path' in to ? to.path.split('/.s.PGSQL.') : [to.host, `${to.port}`];
  const login = ['-h', host, '-p', port, ...(user ? ['-U', user] : []), '-d', database];
  const command = `${shellWords('psql', ...login)} -X -q -1 -v ON_ERROR_STOP=1 -f`;
  return new BackupFiles(endpoint, { extension: 'sql', command });
}

/** A query for one checksum of all relations, which does not depend on the session's format of times. */
const digestQuery = (checksums: readonly string[]) =>
  `${EXACT_TEXT}; SET LOCAL TimeZone = UTC; SELECT md5(${arrayOf(checksums)}::text)`;

/** See `BackupFiles.requireRestored`. */
export const requireRestoredBackups = (client: PostgresClient, endpoint: Endpoint) =>
  backupFilesOf(endpoint).requireRestored(async () => {
    const tables = (await queryTables(client)).filter(({ hasStorage }) => hasStorage);
    const sequences = await querySequences(client);
    const checksums = [...tables.map(tableChecksum), ...sequences.map(sequenceChecksum)];
    return String(await client.run(digestQuery(checksums)));
  });

/** The data is restored from temporary tables, and also kept in a file in case that fails. */
export class Backup {
  readonly file: BackupFile;
  readonly #client: PostgresClient;
  readonly #relations: readonly Checksummed[];
  /** The result of each relation's probe after its last restoration. */
  readonly #restored = new Map<string, string | null | undefined>();

  private constructor(client: PostgresClient, relations: readonly Checksummed[], file: BackupFile) {
    this.#client = client;
    this.#relations = relations;
    this.file = file;
  }

  /** @throws ModelError if the data could not be restored exactly. The database is then unchanged. */
  static async create(client: PostgresClient, endpoint: Endpoint): Promise<Backup> {
    const stored = (await queryTables(client)).filter(({ hasStorage }) => hasStorage);
    const sequences = await querySequences(client);
    const saving = [
      ...stored.map((table) => saveTable(client, table, stored)),
      ...sequences.map((sequence) => saveSequence(client, sequence)),
    ];
    const withChecksum = async (relation: SavedRelation) => ({
      ...relation,
      originalChecksum: await client.run(relation.checksum),
    });
    const relations = await Promise.all((await Promise.all(saving)).map(withChecksum));
    await tryRestoration(client, endpoint, relations);
    await client.run(`PREPARE holds_probe AS ${probeQuery(relations)}`);
    const digest = digestQuery(relations.map(({ checksum }) => checksum));
    const confirmation = String(await client.run(digest));
    const dump = [await client.run(DUMP_SETTINGS), ...relations.map(({ dump }) => dump), ''];
    const file = backupFilesOf(endpoint).write(dump.join(';\n'), confirmation);
    const lastQueries = [END_OWN_BACKENDS, emergencyRestoreScript(relations), digest];
    client.control.restoreOnDeath(bytesOf(lastQueries.map(queryMessage)), confirmation, file);
    return new Backup(client, relations, file);
  }

  /** Restores the relations that have changed. The first call rewrites everything, so that all executions begin with the same pages. */
  async restore(): Promise<void> {
    const current = await this.#client.json<Probes>('EXECUTE holds_probe');
    const changed = this.#relations.filter(
      ({ id }, index) => current[index] === null || current[index] !== this.#restored.get(id),
    );
    if (changed.length === 0) return;
    const truncated = new Set(changed.flatMap(({ truncates = [] }) => truncates));
    const stale = this.#relations.filter(
      (relation) => changed.includes(relation) || truncated.has(relation.id),
    );
    const emptied = stale.filter(({ id, deleteSql }) => deleteSql && !truncated.has(id));
    const truncation = truncated.size > 0 ? `TRUNCATE ONLY ${[...truncated].join(', ONLY ')}` : '';
    // Without VACUUM, rows would land at other positions each time, and a query without ORDER BY would not repeat its result.
    const restored = await this.#client.json<Probes>(
      emptied.map(({ deleteSql }) => deleteSql).join(';'),
      ...vacuum(emptied),
      [truncation, ...stale.map(({ restoreSql }) => restoreSql)].join(';'),
      ...vacuum(stale.filter(({ needsRecount }) => needsRecount)),
      probeQuery(stale),
    );
    for (const [index, { id }] of stale.entries()) this.#restored.set(id, restored[index]);
  }

  /** Does not wait for the server. The watchdog process, which restores the data if this one dies, stays to see whether it has worked. */
  restoreBeforeExit(): void {
    this.#client.run(emergencyRestoreScript(this.#relations)).catch(() => undefined);
  }

  /** Restores each relation that differs from the original, and describes those that still do. If there are none, it deletes the file. */
  async finish(): Promise<readonly string[]> {
    const repair = async ({ id, checksum, restoreSql, originalChecksum }: Checksummed) => {
      try {
        if ((await this.#client.run(checksum)) === originalChecksum) return [];
        if ((await this.#client.run(restoreSql, checksum)) === originalChecksum) return [];
        return [`${id} (its rows come back with other values)`];
      } catch (error) {
        if (error instanceof StatementError) return [`${id} (${error.reason})`];
        throw error;
      }
    };
    const lost = (await Promise.all(this.#relations.map(repair))).flat();
    if (lost.length === 0) removeBackupFile(this.file);
    return lost;
  }
}

/** Empties and restores everything in a transaction that is rolled back. */
async function tryRestoration(
  client: PostgresClient,
  { label }: Endpoint,
  relations: readonly Checksummed[],
) {
  const rejection = (reason: string) =>
    new ModelError(
      `${label}: Holds restores tables by deleting their rows and inserting them again, but in a trial, ${reason}. The database is unchanged. Correct those rows or the constraint, or say how to reset the database: postgres(url, { reset }).`,
    );
  try {
    await client.run(['BEGIN', ...relations.map(({ restoreSql }) => restoreSql)].join(';'));
    const checksums = await Promise.all(relations.map(({ checksum }) => client.run(checksum)));
    const changed = relations.filter(
      ({ originalChecksum }, index) => checksums[index] !== originalChecksum,
    );
    if (changed.length > 0)
      throw rejection(`the rows of ${changed.map(({ id }) => id).join(', ')} came back changed`);
  } catch (error) {
    throw error instanceof StatementError ? rejection(`this failed: ${error.reason}`) : error;
  } finally {
    await client.run('ROLLBACK');
  }
}

/**
 * One statement that restores every relation that it can, and does nothing if it is sent again. Its locks make it wait until the sessions
 * of a dead process have ended.
 */
function emergencyRestoreScript(relations: readonly SavedRelation[]): string {
  const locks = relations.flatMap(({ id, deleteSql }) =>
    deleteSql ? `LOCK ONLY ${id} IN EXCLUSIVE MODE` : [],
  );
  const attempts = [...locks, ...relations.map(({ restoreSql }) => restoreSql)].map(
    (sql) => `BEGIN EXECUTE ${literal(sql)}; EXCEPTION WHEN OTHERS THEN END;`,
  );
  return `DO ${literal(`BEGIN IF current_setting('holds.restored', true) = 'on' THEN RETURN; END IF;
    ${attempts.join(' ')} SET holds.restored = on; END`)}`;
}
