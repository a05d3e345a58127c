/** `FakeTable`: an in-memory table with the API of a Prisma model, so that async code can be checked without a database. */

import { ModelError } from '../../../../language/errors.ts';
import {
  fields,
  listOf,
  optional,
  recordOf,
  validateArguments,
} from '../../../../language/validators.ts';
import { setDriver } from '../../../tasks/driver.ts';
import {
  compileSelect,
  compileUpdate,
  noteColumnTypes,
  type RowUpdate,
  type Select,
} from './columns.ts';
import { imitatePrismaErrors, invalidArgs, notFound, unsupported } from './errors.ts';
import { compileFilter, requireUnique, type Where } from './filter.ts';
import { observers, scan, uniqueKeysOf, write } from './heap.ts';
import { TABLE_DRIVER } from './table-client.ts';
import { columnOf, copyOf, definedEntries } from './values.ts';

/**
 * Imitates a PostgreSQL table with the methods of a Prisma model. Properties see its committed rows in the array `rows`. Each call is
 * one step. It has no relations and no `orderBy`; a subclass can add methods. Every statement finds its rows through `findMany`, so a
 * filter that a subclass adds there works everywhere.
 * @param options `rows` are the initial rows. `unique` lists the unique columns besides `id`, with an inner array for a compound key.
 * `defaults` has values for the columns that `create` leaves out.
 */
export class FakeTable<Row extends object> {
  /** The committed rows, in the order of their insertion. */
  rows: Row[] = [];
  /** The columns, or lists of columns, in which no two rows are equal. `id` is always unique. */
  declare unique?: readonly (keyof Row | readonly (keyof Row)[])[];
  /** The values of the columns that `create` leaves out. Other columns are NULL. */
  declare defaults?: Partial<Row>;
  /** The last id that was generated for a row. */
  lastId = 0;

  constructor(options: Partial<Pick<FakeTable<Row>, 'rows' | 'unique' | 'defaults'>> = {}) {
    validateArguments('FakeTable', { options: OPTIONS }, { options });
    imitatePrismaErrors();
    Object.assign(this, options);
    noteColumnTypes(this);
    this.lastId = this.rows.reduce(
      (last, row) => Math.max(last, Number(columnOf(row, 'id')) || 0),
      0,
    );
  }

  async findMany(
    args: { readonly where?: Where<Row>; readonly select?: Select<Row> } = {},
  ): Promise<Row[]> {
    allowOnly(args, 'where', 'select');
    const project = compileSelect<Row>(args.select);
    return scan(this)
      .filter(compileFilter(args.where, uniqueKeysOf(this)))
      .map(project);
  }

  async findFirst(
    args: { readonly where?: Where<Row>; readonly select?: Select<Row> } = {},
  ): Promise<Row | null> {
    return (await this.findMany(args))[0] ?? null;
  }

  async findUnique(args: {
    readonly where: Where<Row>;
    readonly select?: Select<Row>;
  }): Promise<Row | null> {
    requireUnique(args?.where, uniqueKeysOf(this));
    return this.findFirst(args);
  }

  async count(args: { readonly where?: Where<Row> } = {}): Promise<number> {
    rejectSelect(args, 'count');
    return (await this.findMany(args)).length;
  }

  async create(args: { readonly data: Partial<Row>; readonly select?: Select<Row> }): Promise<Row> {
    allowOnly(args, 'data', 'select');
    const project = compileSelect<Row>(args.select);
    const change = compileUpdate(args.data, this, true);
    const id: unknown = Reflect.get(args.data, 'id');
    if (id === null) throw invalidArgs('Argument `id` must not be null.');
    const row = change(blankRow(this, id ?? nextId(this)));
    write(this, new Map([[undefined, row]]));
    return project(row);
  }

  async updateMany(args: {
    readonly where?: Where<Row>;
    readonly data: RowUpdate<Row>;
  }): Promise<{ count: number }> {
    rejectSelect(args, 'updateMany');
    const { data, ...query } = args;
    const change = compileUpdate(data, this);
    const matches = await this.findMany(query);
    if (isEmpty(data)) return { count: matches.length };
    const rows = lockRows(this, matches);
    write(this, new Map(rows.map((row) => [row, change(row)])));
    return { count: rows.length };
  }

  async update(args: {
    readonly where: Where<Row>;
    readonly data: RowUpdate<Row>;
    readonly select?: Select<Row>;
  }): Promise<Row> {
    const { data, select, ...query } = args;
    const project = compileSelect<Row>(select);
    const change = compileUpdate(data, this);
    const matches = await findOne(this, query);
    const [before] = isEmpty(data) ? matches : lockRows(this, matches);
    if (before === undefined) throw notFound();
    const after = change(before);
    if (!isEmpty(data)) write(this, new Map([[before, after]]));
    return project(after);
  }

  async deleteMany(args: { readonly where?: Where<Row> } = {}): Promise<{ count: number }> {
    rejectSelect(args, 'deleteMany');
    const rows = lockRows(this, await this.findMany(args));
    write(this, new Map(rows.map((row) => [row, undefined])));
    return { count: rows.length };
  }

  async delete(args: { readonly where: Where<Row>; readonly select?: Select<Row> }): Promise<Row> {
    const { select, ...query } = args;
    const project = compileSelect<Row>(select);
    const [row] = lockRows(this, await findOne(this, query));
    if (row === undefined) throw notFound();
    write(this, new Map([[row, undefined]]));
    return project(row);
  }
}

setDriver(FakeTable, TABLE_DRIVER);

const OPTIONS = fields({
  rows: optional(listOf(recordOf(() => undefined))),
  unique: optional(listOf(() => undefined)),
  defaults: optional(recordOf(() => undefined)),
});

/** Prisma turns an update without changes into a read, which takes no lock. */
const isEmpty = (data: object): boolean => definedEntries(data).length === 0;

/** A row with the defaults, and NULL in every other column that the table knows of. */
function blankRow<Row extends object>({ rows, defaults }: FakeTable<Row>, id: unknown): Row {
  const nulls = rows.flatMap(Object.keys).map((column) => [column, null]);
  // The caller of `create` says which columns a row has.
  return { ...Object.fromEntries(nulls), id, ...copyOf(defaults) } as Row;
}

/** Like a sequence, the counter advances even if the insert fails. */
function nextId(table: Pick<FakeTable<object>, 'rows' | 'lastId'>): number | bigint {
  table.lastId++;
  return typeof columnOf(table.rows[0] ?? {}, 'id') === 'bigint'
    ? BigInt(table.lastId)
    : table.lastId;
}

/** The row that a unique filter finds, as a list of at most one. */
async function findOne<Row extends object>(
  table: FakeTable<Row>,
  query: { readonly where: Where<Row> },
): Promise<readonly Row[]> {
  requireUnique(query.where, uniqueKeysOf(table));
  const row = await table.findFirst(query);
  return row === null ? [] : [row];
}

/** Locks the rows that a statement has found, and returns those that it may write. */
function lockRows<Row extends object>(
  table: FakeTable<Row>,
  matches: readonly Row[],
): readonly Row[] {
  const stored = new Set(table.rows);
  if (!matches.every((row) => stored.has(row)))
    throw new ModelError(
      `${table.constructor.name} cannot update or delete a row, because its findMany or findFirst returns a copy. Return the object that is in this.rows.`,
    );
  return observers.get(table)?.lock(matches) ?? matches;
}

function allowOnly(args: object, ...names: readonly string[]): void {
  const other = definedEntries(args).find(([name]) => !names.includes(name));
  if (other !== undefined) unsupported(other[0]);
}

function rejectSelect(args: object, method: string): void {
  if (Reflect.get(args, 'select') !== undefined) unsupported(`select in ${method}`);
}
