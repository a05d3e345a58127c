/**
 * The client side of a `FakeTable`, which runs inside a task and imitates Prisma's client: lazy queries, NULL for unset columns, and
 * upserts that are not atomic.
 */

import type { FakeDriver, SendRequest } from '../../../tasks/driver.ts';
import { findUniqueKey } from './filter.ts';
import { type Heap, uniqueKeysOf } from './heap.ts';
import { type Columns, definedEntries, isLiteral, sqlValue } from './values.ts';

/** The methods of a Prisma model that return rows, including those that only a subclass can provide. */
const RETURNING_ROWS = [
  ...['findMany', 'findFirst', 'findUnique', 'findFirstOrThrow', 'findUniqueOrThrow'],
  ...['create', 'update', 'upsert', 'delete', 'createManyAndReturn', 'updateManyAndReturn'],
];

const MODEL_METHODS = [
  ...RETURNING_ROWS,
  ...['count', 'aggregate', 'groupBy', 'createMany', 'updateMany', 'deleteMany'],
];

export const TABLE_DRIVER: FakeDriver = {
  connect:
    ({ fake, send }) =>
    (method, args) => {
      if (!MODEL_METHODS.includes(method)) return send(method, args);
      const query = isLiteral(args[0]) ? args[0] : {};
      const hasWholeRows = RETURNING_ROWS.includes(method) && !query['select'] && !query['omit'];
      return new LazyQuery(async () => {
        // This driver belongs to tables.
        const isSplit = method === 'upsert' && readsFirst(fake as Heap, query);
        const result = await (isSplit ? findOrCreate(send, query) : send(method, args));
        return hasWholeRows ? withNulls(result) : result;
      });
    },
};

/** Like a `PrismaPromise`, it sends its statement only when something waits for the result. */
class LazyQuery implements Promise<unknown> {
  readonly [Symbol.toStringTag] = 'PrismaPromise';
  readonly #send: () => Promise<unknown>;
  #result: Promise<unknown> | undefined;

  constructor(send: () => Promise<unknown>) {
    this.#send = send;
  }

  // biome-ignore lint/suspicious/noThenProperty: it imitates a thenable
  then: Promise<unknown>['then'] = (...handlers) => this.#execute().then(...handlers);
  catch: Promise<unknown>['catch'] = (handler) => this.#execute().catch(handler);
  finally: Promise<unknown>['finally'] = (handler) => this.#execute().finally(handler);

  #execute(): Promise<unknown> {
    this.#result ??= this.#send();
    return this.#result;
  }
}

/** A table has no schema, so a column that no row has ever had is known only when the code reads it. Its value is NULL. */
function withNulls(result: unknown): unknown {
  if (Array.isArray(result)) return result.map(withNulls);
  if (!isLiteral(result)) return result;
  return new Proxy(result, {
    get: (row, name) =>
      typeof name === 'string' && !(name in row) ? null : Reflect.get(row, name),
  });
}

/**
 * Whether Prisma runs an upsert as a read followed by a write, so that two of them can both insert. It uses `INSERT … ON CONFLICT` only if
 * the upsert updates something, and would create the row that it looks for.
 */
function readsFirst(table: Heap, { where, create, update, select, ...others }: Columns): boolean {
  if (!isLiteral(where) || !isLiteral(create) || !isLiteral(update)) return false;
  const key = findUniqueKey(where, uniqueKeysOf(table));
  // Only the subclass can handle other options, or a key that the table does not know.
  if (key === undefined || definedEntries(others).length > 0) return false;
  const keyValues = { ...where, ...Object(where[key.join('_')]) };
  return (
    definedEntries(update).length === 0 ||
    key.some((column) => sqlValue(keyValues[column]) !== sqlValue(create[column]))
  );
}

async function findOrCreate(send: SendRequest, query: Columns): Promise<unknown> {
  const { where, create: data, select } = query;
  const row = await send('findUnique', [{ where }]);
  return row === null
    ? send('create', [select === undefined ? { data } : { data, select }])
    : send('upsert', [query]);
}
