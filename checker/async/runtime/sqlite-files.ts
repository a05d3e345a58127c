/** Rejects `node:sqlite` on a file. It bypasses `node:fs`, so its rows would outlive an execution unnoticed. */

import { ignoringErrors } from '../../language/errors.ts';
import { isReplaced, wrapMethod } from './patch.ts';
import { noteFiles } from './real-files.ts';
import { type Runtime, rejectUse, runAsChecker } from './runtime.ts';
import { builtIn, shared } from './shared.ts';

interface Database {
  prepare(sql: string): { all(): readonly { readonly file: string }[] };
  exec(sql: string): void;
  createTagStore?(): object;
  close(): void;
}

interface Sqlite {
  readonly DatabaseSync: { new (path: string): Database; readonly prototype: Database };
  readonly StatementSync: { readonly prototype: object };
}

/** The database of each statement, which does not name it. */
const databases = shared('holds.sqliteStatements', () => new WeakMap<object, Database>());

const REMEDY = "Open it with ':memory:', and let world create the database and its statements.";

/** Call it before the user's modules load, because they may prepare statements. */
export function watchSqlite(): void {
  const sqlite = loadSqlite();
  if (sqlite === undefined || isReplaced(sqlite.DatabaseSync.prototype.exec)) return;
  const { DatabaseSync, StatementSync } = sqlite;
  const { prototype } = DatabaseSync;
  prototype.prepare = new Proxy(prototype.prepare, {
    apply(prepare, database, args) {
      const statement = Reflect.apply(prepare, database, args);
      databases.set(statement, database);
      return statement;
    },
  });
  const sample = new DatabaseSync(':memory:');
  const tagStore = sample.createTagStore?.();
  sample.close();
  const queries = ['run', 'get', 'all', 'iterate'];
  watch(prototype, ['exec', 'applyChangeset'], (database) => Object(database));
  watch(StatementSync.prototype, queries, (statement) => databases.get(Object(statement)));
  if (tagStore) watch(Object.getPrototypeOf(tagStore), queries, (store) => Object(store).db);
}

/** Undefined before Node.js 22.13. Some later versions warn that the module is experimental, although the user may not need it. */
function loadSqlite(): Sqlite | undefined {
  if (builtIn === undefined) return undefined;
  const { emitWarning } = process;
  process.emitWarning = () => {};
  const sqlite = ignoringErrors(() => builtIn?.('node:sqlite'));
  process.emitWarning = emitWarning;
  return sqlite && Object(sqlite);
}

function watch(
  prototype: object,
  methods: readonly string[],
  databaseOf: (self: unknown) => Database | undefined,
): void {
  for (const name of methods.filter((name) => name in prototype))
    wrapMethod(prototype, name, (runtime, { self, args, original }) => {
      noteUse(runtime, databaseOf(self));
      return original(...args);
    });
}

/** As with any other file, `world` and its live fakes may keep their data in one. */
function noteUse(runtime: Runtime, database: Database | undefined): void {
  const files = runAsChecker(
    () => ignoringErrors(() => database?.prepare('PRAGMA database_list').all()) ?? [],
  )
    .map(({ file }) => file)
    .filter(Boolean);
  if (runtime.live && !runtime.live.isTask) noteFiles(runtime, { read: files, write: files });
  else if (files.length > 0) rejectUse(`node:sqlite on the file ${files[0]}`, REMEDY);
  else if (database === undefined)
    rejectUse('a statement of node:sqlite that was prepared before Holds was loaded', REMEDY);
}
