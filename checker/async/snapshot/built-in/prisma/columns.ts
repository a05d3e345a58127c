/** Compiles the `data` and `select` arguments of Prisma statements to functions on rows, for `FakeTable`. */

import { fromKeys } from '../../../../language/collections.ts';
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
  isLiteral,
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

/**
 * Compiles the `data` of a statement to a function that returns a changed copy of a row.
 * @param table its rows and defaults, from which the types of the columns are inferred
 * @throws ModelError if the data has an operation that is not supported
 */
export function compileUpdate(
  data: unknown,
  { rows, defaults = {} }: { readonly rows: readonly object[]; readonly defaults?: object },
  isInsert = false,
): <Row extends object>(row: Row) => Row {
  if (!isLiteral(data)) throw invalidArgs('Argument `data` is missing.');
  const changes = definedEntries(data).map(([column, change]) => {
    const values = rows.map((row) => columnOf(row, column));
    const sample =
      [...values, columnOf(defaults, column)].find(convertsText) ??
      values.find((value) => value !== null);
    return [column, compileColumnUpdate(column, change, sample, isInsert)] as const;
  });
  return (row) => ({
    ...row,
    ...Object.fromEntries(changes.map(([column, next]) => [column, next(columnOf(row, column))])),
  });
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
