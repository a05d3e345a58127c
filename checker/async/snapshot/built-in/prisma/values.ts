/**
 * How `FakeTable` compares, converts and copies column values, so that NULL, Date, BigInt, Decimal and Json behave as they do with Prisma
 * on PostgreSQL.
 */

import { mapValues } from '../../../../language/collections.ts';
import { isObject } from '../../../../language/validators.ts';

export type Columns = Readonly<Record<string, unknown>>;

/** Whether a value is an object literal: a filter, an operation or a Json value, as opposed to a Date or a Decimal. */
export const isLiteral = (value: unknown): value is Columns =>
  isObject(value) && [Object.prototype, null].includes(Object.getPrototypeOf(value));

/** Prisma ignores every argument that is `undefined`. */
export const definedEntries = (object: object): [string, unknown][] =>
  Object.entries(object).filter(([, value]) => value !== undefined);

/** The value of a column. One that was never set is NULL. */
export const columnOf = (row: object, column: string): unknown =>
  Object.hasOwn(row, column) ? (Reflect.get(row, column) ?? null) : null;

/** The methods of Prisma's Decimal that a table uses. */
interface Decimal {
  plus(other: unknown): unknown;
  minus(other: unknown): unknown;
  toNumber(): number;
}

export const isDecimal = (value: unknown): value is Decimal =>
  isObject(value) && ['plus', 'minus', 'toNumber'].every((name) => name in value);

/** A primitive that compares as the value does in SQL. NULL is null, and so is NaN, which Prisma sends as JSON. */
export function sqlValue(value: unknown): unknown {
  if (value === undefined || Number.isNaN(value)) return null;
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : value;
  if (!isObject(value)) return value;
  if (value instanceof Date) return value.getTime();
  return isDecimal(value) ? value.toNumber() : toJsonb(value);
}

/** PostgreSQL's jsonb orders keys by length, and then alphabetically. */
export const toJsonb = (value: unknown): string =>
  JSON.stringify(value, (_, child: unknown) => {
    if (typeof child === 'bigint') return String(child);
    if (!isLiteral(child)) return child;
    return Object.fromEntries(
      Object.entries(child).sort(([a], [b]) => a.length - b.length || (a < b ? -1 : 1)),
    );
  });

/** Converts a value as Prisma does for a column that holds values like the sample. */
export function coerce(value: unknown, sample: unknown): unknown {
  if (typeof sample === 'bigint' && /^-?\d+$/.test(String(value))) return BigInt(String(value));
  if (sample instanceof Date && typeof value === 'string') return new Date(value);
  if (isDecimal(sample) && (typeof value === 'string' || typeof value === 'number'))
    return Reflect.construct(sample.constructor, [value]);
  return value;
}

/** Whether a value shows that its column is a DateTime or a Decimal, to which Prisma converts text. */
export const convertsText = (value: unknown): boolean => value instanceof Date || isDecimal(value);

/** The primitives as which two values of one column compare. Either may be text that was written before the type was known. */
export const sqlPair = (a: unknown, b: unknown): readonly [unknown, unknown] => [
  sqlValue(coerce(a, b)),
  sqlValue(coerce(b, a)),
];

/** The only text that Prisma accepts for a DateTime. */
export const isIsoDate = (value: unknown): boolean =>
  typeof value === 'string' &&
  /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/i.test(value);

export const isFraction = (value: unknown): boolean =>
  typeof value === 'string' && /^-?\d*\.\d+$/.test(value);

/** A copy that shares no arrays, literals or Dates with the original. Other instances are assumed to be immutable. */
export function copyOf<Value>(value: Value): Value;
export function copyOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(copyOf);
  if (value instanceof Date) return new Date(value);
  if (!isLiteral(value)) return value;
  return mapValues(value, copyOf);
}

/** Sets a field that states keep, but properties and traces do not show. `undefined` removes it, so that equal states stay equal. */
export function setHidden(object: object, name: string, value: unknown): void {
  if (value === undefined) Reflect.deleteProperty(object, name);
  else Object.defineProperty(object, name, { value, configurable: true, writable: true });
}
