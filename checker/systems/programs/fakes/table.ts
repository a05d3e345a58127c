import { ModelError } from '../../../language/errors.ts';
import {
  fields,
  isObject,
  listOf,
  named,
  optional,
  refuseUnlike,
} from '../../../language/expected.ts';

/** What a column must be: a value, or how it compares with some. */
type Condition<Value> =
  | Value
  | { readonly [Name in 'equals' | 'not' | 'lt' | 'lte' | 'gt' | 'gte']?: Value }
  | { readonly in: readonly Value[] };

type Where<Row> = { readonly [Column in keyof Row]?: Condition<Row[Column]> };

type Change<Row> = {
  readonly [Column in keyof Row]?:
    | Row[Column]
    | (number extends Row[Column]
        ? { readonly [Name in 'increment' | 'decrement']?: number }
        : never);
};

/**
 * A database table with the methods of a Prisma model. Each call is one step. It has no relations and no `orderBy`; a subclass can add methods.
 */
export class FakeTable<Row extends object> {
  rows: Row[] = [];
  /** Columns, or columns together, that no two rows share. `id` always is one. */
  declare unique?: readonly (keyof Row | readonly (keyof Row)[])[];
  /** What new rows have in columns that are not given. */
  declare defaults?: Partial<Row>;
  /** The last id that it gave to a row without one. */
  lastId = 0;

  constructor(given: Partial<Pick<FakeTable<Row>, 'rows' | 'unique' | 'defaults'>> = {}) {
    refuseUnlike('FakeTable', { given: GIVEN }, { given });
    Object.assign(this, given);
    const ids = this.rows.map((row) => Number(Reflect.get(row, 'id')) || 0);
    this.lastId = Math.max(0, ...ids);
  }

  async findMany(given: { readonly where?: Where<Row> } = {}): Promise<Row[]> {
    refuseOthers(given);
    return this.rows.filter((row) => matches(row, given.where));
  }

  async findFirst(given: { readonly where?: Where<Row> } = {}): Promise<Row | null> {
    return (await this.findMany(given))[0] ?? null;
  }

  async findUnique(given: { readonly where: Where<Row> }): Promise<Row | null> {
    return this.findFirst(given);
  }

  async count(given: { readonly where?: Where<Row> } = {}): Promise<number> {
    return (await this.findMany(given)).length;
  }

  async create(given: { readonly data: Partial<Row> }): Promise<Row> {
    refuseOthers(given);
    const id = 'id' in given.data ? {} : { id: ++this.lastId };
    // The caller says which columns are there.
    const row = changed({ ...id, ...this.defaults } as Row, given.data);
    put(this, [...this.rows, row]);
    return row;
  }

  async updateMany(given: {
    readonly where?: Where<Row>;
    readonly data: Change<Row>;
  }): Promise<{ count: number }> {
    const found = new Set(await this.findMany(given));
    put(
      this,
      this.rows.map((row) => (found.has(row) ? changed(row, given.data) : row)),
    );
    return { count: found.size };
  }

  async update(given: { readonly where: Where<Row>; readonly data: Change<Row> }): Promise<Row> {
    const at = this.rows.indexOf(await theOne(this, given));
    put(this, this.rows.with(at, changed(this.rows[at]!, given.data)));
    return this.rows[at]!;
  }

  async deleteMany(given: { readonly where?: Where<Row> } = {}): Promise<{ count: number }> {
    const found = new Set(await this.findMany(given));
    this.rows = this.rows.filter((row) => !found.has(row));
    return { count: found.size };
  }

  async delete(given: { readonly where: Where<Row> }): Promise<Row> {
    const row = await theOne(this, given);
    this.rows = this.rows.filter((one) => one !== row);
    return row;
  }
}

const GIVEN = fields({
  rows: optional(listOf(named(() => undefined))),
  unique: optional(listOf(() => undefined)),
  defaults: optional(named(() => undefined)),
});

/** @throws an error as Prisma has it, if no row is there */
async function theOne<Row extends object>(
  table: FakeTable<Row>,
  given: { readonly where: Where<Row> },
): Promise<Row> {
  const row = await table.findFirst(given);
  if (row === null) throw failure('P2025', 'No record was found for the operation.');
  return row;
}

/** @throws an error as Prisma has it, if two rows share what is unique */
function put<Row extends object>(table: FakeTable<Row>, rows: Row[]): void {
  for (const columns of [['id'], ...(table.unique ?? []).map((one) => [one].flat())]) {
    const seen = new Set<string>();
    for (const row of rows) {
      const values = columns.map((column) => plain(Reflect.get(row, column)));
      // As in SQL, rows without a value differ.
      if (values.includes(null)) continue;
      const key = JSON.stringify(values);
      if (seen.has(key))
        throw failure('P2002', `Unique constraint failed on the fields: (${columns.join(', ')})`);
      seen.add(key);
    }
  }
  table.rows = rows;
}

/** An error with a code of Prisma. */
export const failure = (code: string, message: string): Error =>
  Object.assign(new Error(message), { code });

/** A value that `===` compares. */
const plain = (value: unknown): unknown =>
  value instanceof Date ? value.getTime() : (value ?? null);

const COMPARISONS: Readonly<Record<string, (own: never, other: never) => boolean>> = {
  equals: (own, other) => own === other,
  not: (own, other) => own !== other,
  in: (own, others: readonly unknown[]) => others.map(plain).includes(own),
  lt: (own, other) => own < other,
  lte: (own, other) => own <= other,
  gt: (own, other) => own > other,
  gte: (own, other) => own >= other,
};

function matches(row: object, where: object = {}): boolean {
  return Object.entries(where).every(([column, condition]: [string, unknown]) => {
    if (condition === undefined) return true;
    if (Array.isArray(condition)) return refused(column);
    const own = plain(Reflect.get(row, column));
    if (!isObject(condition) || condition instanceof Date) return own === plain(condition);
    // Prisma names columns that are unique together so.
    if (Object.keys(condition).join('_') === column) return matches(row, condition);
    return Object.entries(condition).every(([name, other]) =>
      (COMPARISONS[name] ?? refused(`${column}: { ${name}: … }`))(
        own as never,
        plain(other) as never,
      ),
    );
  });
}

const changed = <Row extends object>(row: Row, data: object): Row => {
  const columns = Object.entries(data).filter(([, value]) => value !== undefined);
  return {
    ...row,
    ...Object.fromEntries(
      columns.map(([column, value]) => [
        column,
        valueAfter(Reflect.get(row, column), column, value),
      ]),
    ),
  };
};

function valueAfter(own: unknown, column: string, change: unknown): unknown {
  if (!isObject(change)) return change;
  const [[name, value] = []] = Object.entries(change);
  if (name === 'increment') return Number(own) + Number(value);
  if (name === 'decrement') return Number(own) - Number(value);
  if (/^(connect|create|multiply|divide|push|set)/.test(name ?? ''))
    refused(`${column}: { ${name}: … }`);
  return change;
}

/** Options that change nothing here: rows have all columns. */
const KNOWN = ['where', 'data', 'select'];

function refuseOthers(given: object): void {
  const other = Object.keys(given).find((name) => !KNOWN.includes(name));
  if (other !== undefined) refused(other);
}

/** @throws ModelError, which ends the search */
function refused(what: string): never {
  throw new ModelError(
    `FakeTable does not support ${what}. Implement it in a subclass: class Users extends FakeTable<User> { async findFirst(…) { … } }.`,
  );
}
