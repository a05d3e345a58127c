/** Compiles the `data` and `select` arguments of Prisma statements to functions on rows, for `FakeTable`. */

import { fromKeys } from '../../../../language/collections.ts';
import { ModelError } from '../../../../language/errors.ts';
import { invalidArgs, unsupported } from './errors.ts';
import { rejectInvalidDate, rejectSentinel } from './filter.ts';
import {
  coerce,
  columnOf,
  convertsText,
  copyOf,
  definedEntries,
  isDecimal,
  isFraction,
  isIsoDate,
  isLiteral,
  setHidden,
  toJsonb,
} from './values.ts';

export type RowUpdate<Row> = {
  readonly [Column in keyof Row]?:
    | Row[Column]
    | undefined
    | ([Extract<Row[Column], number | bigint | { plus: unknown }>] extends [never]
        ? never
        : { readonly [Name in 'increment' | 'decrement']?: number | NonNullable<Row[Column]> });
};

export type Select<Row> = { readonly [Column in keyof Row]?: boolean | undefined };

const ARITHMETIC = ['increment', 'decrement'];

/**
 * The operations of Prisma on scalars and relations. Without a schema, an object that has only these keys is not treated as a Json value.
 */
const OPERATIONS = [
  ...[...ARITHMETIC, 'multiply', 'divide', 'set', 'push'],
  ...['create', 'createMany', 'connect', 'connectOrCreate', 'disconnect'],
  ...['update', 'updateMany', 'upsert', 'delete', 'deleteMany'],
];

/** The rows and defaults of a table, from which the types of its columns are inferred. */
interface Samples {
  readonly rows: readonly object[];
  readonly defaults?: object;
}

/** The hidden field of a table with the types that its initial rows show. */
const INITIAL_TYPES = '$types';

/** Remembers which columns have dates or strings, because the initial rows may be deleted or set to NULL. */
export function noteColumnTypes(table: Samples): void {
  const types = table.rows.flatMap(Object.entries).flatMap(([column, value]) => {
    if (value instanceof Date) return [[column, 'DateTime']];
    return typeof value === 'string' ? [[column, 'String']] : [];
  });
  if (types.length > 0) setHidden(table, INITIAL_TYPES, Object.fromEntries(types));
}

/** A value that shows the type of a column, or undefined if the table has never had one. */
function sampleOf(table: Samples, column: string): unknown {
  const values = table.rows.map((row) => columnOf(row, column));
  const byDefault = columnOf(table.defaults ?? {}, column);
  const type = columnOf(Object(Reflect.get(table, INITIAL_TYPES)), column);
  const typed = [...values, byDefault].find(convertsText);
  if (typed !== undefined) return typed;
  if (type === 'DateTime') return new Date(0);
  const isString = type === 'String' || typeof byDefault === 'string';
  return values.find((value) => value !== null) ?? (isString ? '' : undefined);
}

/**
 * Compiles the `data` of a statement to a function that returns a changed copy of a row.
 * @throws ModelError if the data has an operation that is not supported, or an ISO date for a column of unknown type
 */
export function compileUpdate(
  data: unknown,
  table: Samples,
  isInsert = false,
): <Row extends object>(row: Row) => Row {
  if (!isLiteral(data)) throw invalidArgs('Argument `data` is missing.');
  const changes = definedEntries(data).map(([column, change]) => {
    const sample = sampleOf(table, column);
    if (sample === undefined && isIsoDate(change)) rejectUntypedDate(column, change);
    return [column, compileColumnUpdate(column, change, sample, isInsert)] as const;
  });
  return (row) => ({
    ...row,
    ...Object.fromEntries(changes.map(([column, next]) => [column, next(columnOf(row, column))])),
  });
}

/** Prisma would return a `Date` from a DateTime column, and the text from a String column. The code can tell them apart. */
function rejectUntypedDate(column: string, text: unknown): never {
  throw new ModelError(
    `FakeTable cannot write '${text}', because it does not know whether the column ${column} is a DateTime or a String. Put a Date or a string into that column of the table's rows or defaults, as in new FakeTable({ defaults: { ${column}: new Date(0) } }).`,
  );
}

function compileColumnUpdate(
  column: string,
  change: unknown,
  sample: unknown,
  isInsert: boolean,
): (value: unknown) => unknown {
  rejectSentinel(column, change);
  if (!isLiteral(change)) {
    rejectInvalidDate(column, change, sample);
    return () => (Number.isNaN(change) ? null : copyOf(coerce(change, sample)));
  }
  const names = Object.keys(change);
  const isArithmetic = names.every((name) => ARITHMETIC.includes(name));
  const isJson =
    isLiteral(sample) ||
    (isInsert && isArithmetic) ||
    !names.every((key) => OPERATIONS.includes(key));
  if (isJson || names.length === 0) return () => JSON.parse(toJsonb(change));
  if (!isArithmetic) unsupported(`${column}: { ${names.join(', ')}: … }`);
  const [[name, amount] = [], ...others] = definedEntries(change);
  if ((amount ?? null) === null || others.length > 0)
    throw invalidArgs(`Argument \`${column}\` needs exactly one operation with a number.`);
  return (value) =>
    sum(coerce(value, isDecimal(amount) ? amount : sample), amount, name === 'increment' ? 1 : -1);
}

function sum(value: unknown, amount: unknown, sign: 1 | -1): unknown {
  if (value === null || Number.isNaN(amount)) return null;
  if (isDecimal(value)) return sign === 1 ? value.plus(amount) : value.minus(amount);
  if (typeof value === 'bigint') return value + BigInt(sign) * BigInt(String(amount));
  const total = Number(value) + sign * Number(amount);
  // Text is a Decimal, whose sums have no binary rounding errors.
  return [value, amount].some(isFraction) ? Number(total.toPrecision(15)) : total;
}

/** Compiles a `select`. As with Prisma's generated types, the caller knows which columns the result has. */
export function compileSelect<Row extends object>(select: object | undefined): (row: Row) => Row {
  if (select === undefined || select === null) return (row) => row;
  const columns = definedEntries(select).flatMap(([column, isSelected]) => {
    if (typeof isSelected === 'object' || column === '_count')
      unsupported(`select: { ${column}: … }`);
    return isSelected ? [column] : [];
  });
  if (columns.length === 0)
    throw invalidArgs('The `select` statement needs at least one truthy value.');
  return (row) => fromKeys(columns, (column) => columnOf(row, column)) as Row;
}
