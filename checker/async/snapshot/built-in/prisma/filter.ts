/** Evaluates the `where` argument of Prisma statements for `FakeTable`, with SQL's three-valued logic. */

import { ModelError } from '../../../../language/errors.ts';
import { invalidArgs, unsupported } from './errors.ts';
import {
  columnOf,
  definedEntries,
  isFraction,
  isIsoDate,
  isLiteral,
  sqlPair,
  sqlValue,
} from './values.ts';

/** A column's value, or comparisons that it must satisfy. */
type Condition<Value> = Value | Comparisons<Value> | undefined;

type Comparisons<Value> = {
  readonly [Name in 'equals' | 'lt' | 'lte' | 'gt' | 'gte']?: Value | undefined;
} & { readonly in?: readonly Value[] | undefined; readonly not?: Condition<Value> };

export type Where<Row> = { readonly [Column in keyof Row]?: Condition<Row[Column]> };

/** The columns of each unique constraint. */
export type UniqueKeys = readonly (readonly string[])[];

/** SQL has three truth values. A comparison with NULL is unknown, which is null here, and so is its negation. */
type Test = (value: unknown) => boolean | null;

/**
 * Compiles a filter. It is checked before any row is, so that an unsupported one is rejected even for an empty table.
 * @throws ModelError if it is not supported
 */
export function compileFilter(where: object = {}, keys: UniqueKeys = []): (row: object) => boolean {
  if (!isLiteral(where)) throw invalidArgs('Argument `where` must be an object.');
  const tests = flattenConditions(where, keys).flatMap(([column, condition]) => {
    if (['AND', 'OR', 'NOT'].includes(column) || Array.isArray(condition)) unsupported(column);
    return testsOf(column, condition).map((test) => (row: object) => test(columnOf(row, column)));
  });
  return (row) => tests.every((test) => test(row) === true);
}

/** The conditions by column. Prisma writes a compound key as `userId_postId: { userId, postId }`. */
const flattenConditions = (where: object, keys: UniqueKeys): [string, unknown][] =>
  definedEntries(where).flatMap(([name, condition]): [string, unknown][] => {
    if (!isLiteral(condition)) return [[name, condition]];
    const columns = [Object.keys(condition), ...keys].find(
      (key) => key.length > 1 && key.join('_') === name,
    );
    if (columns === undefined) return [[name, condition]];
    const missing = columns.find((column) => (condition[column] ?? null) === null);
    if (missing !== undefined) throw invalidArgs(`Argument \`${missing}\` is missing.`);
    return Object.entries(condition);
  });

const testsOf = (column: string, condition: unknown): readonly Test[] =>
  isLiteral(condition)
    ? definedEntries(condition).flatMap(([name, operand]) => operatorTests(column, name, operand))
    : [equalTo(column, condition)];

function operatorTests(column: string, name: string, operand: unknown): readonly Test[] {
  if (name === 'equals') return [equalTo(column, operand)];
  if (name === 'in') return [isIn(column, operand)];
  if (name === 'not') {
    if (isLiteral(operand) && 'not' in operand) unsupported(`${column}: { not: { not: … } }`);
    // Prisma negates each comparison separately.
    return testsOf(column, operand).map((test) => (value) => {
      const result = test(value);
      return result === null ? null : !result;
    });
  }
  if (!Object.hasOwn(ORDERINGS, name)) unsupported(`${column}: { ${name}: … }`);
  if (sqlValue(operand) === null) throw invalidArgs(`Argument \`${name}\` must not be null.`);
  return [comparison(column, operand, ORDERINGS[name]!, true)];
}

type Comparison = (value: never, operand: never) => boolean;

const ORDERINGS: Readonly<Record<string, Comparison>> = {
  lt: (value, operand) => value < operand,
  lte: (value, operand) => value <= operand,
  gt: (value, operand) => value > operand,
  gte: (value, operand) => value >= operand,
};

const equalTo = (column: string, operand: unknown): Test =>
  sqlValue(operand) === null
    ? (value) => value === null
    : comparison(column, operand, (value, other) => value === other);

function isIn(column: string, operands: unknown): Test {
  if (operands === null) return equalTo(column, null);
  if (!Array.isArray(operands) || operands.some((operand) => sqlValue(operand) === null))
    throw invalidArgs('Argument `in` must be a list without null or undefined.');
  const tests = operands.map((operand) => equalTo(column, operand));
  return (value) =>
    value === null && tests.length > 0 ? null : tests.some((test) => test(value) === true);
}

function comparison(
  column: string,
  operand: unknown,
  compare: Comparison,
  isOrdering = false,
): Test {
  rejectSentinel(column, operand);
  rejectInvalidDate(column, operand);
  // Values of one column are mutually comparable.
  const holdsFor = ([a, b]: readonly unknown[]) => compare(a as never, b as never);
  return (value) => {
    if (value === null) return null;
    const pair = [value, operand];
    if (pair.every((side) => typeof side === 'string')) {
      const typed = typedTexts(pair, isOrdering);
      if (holdsFor(typed) !== holdsFor(pair)) rejectAmbiguous(column, pair);
      return holdsFor(pair);
    }
    // Only a Decimal column takes both text and numbers.
    const isDecimalText =
      pair.map(String).some(isFraction) || (isOrdering && typeof value === 'string');
    if (isMistyped(value, operand) && isDecimalText) return holdsFor(pair.map(Number));
    if (isMistyped(value, operand))
      throw invalidArgs(
        `Argument \`${column}\`: expected a ${typeof value}, not a ${typeof operand}.`,
      );
    rejectInvalidDate(column, operand, value);
    return holdsFor(sqlPair(value, operand));
  };
}

/** Two strings as a DateTime or Decimal column would compare them, if they may be from one. Versions such as 1.1 and 1.10 are not equal. */
function typedTexts(pair: readonly string[], isOrdering: boolean): readonly unknown[] {
  if (pair.every(isIsoDate)) return pair.map((text) => Date.parse(text));
  const numbers = pair.map(Number);
  return isOrdering && pair.some(isFraction) && !numbers.some(Number.isNaN) ? numbers : pair;
}

function rejectAmbiguous(column: string, [value, operand]: readonly string[]): never {
  throw new ModelError(
    `FakeTable cannot compare '${value}' with '${operand}', because the result depends on the type of the column ${column}, and a table has no schema. For a DateTime or a Decimal, put a Date or a Decimal into that column of the table's defaults or rows. For a String, override findMany in a subclass.`,
  );
}

/**
 * @param sample another value of the column
 * @throws the error of Prisma for an invalid Date, and for anything but a date in a column of dates
 */
export function rejectInvalidDate(column: string, value: unknown, sample?: unknown): void {
  const isInvalid =
    value instanceof Date
      ? Number.isNaN(value.getTime())
      : sample instanceof Date && sqlValue(value) !== null && !isIsoDate(value);
  if (isInvalid) throw invalidArgs(`Argument \`${column}\`: expected an ISO-8601 DateTime.`);
}

/**
 * Detects type errors such as '1' for 1. Other strings may share a column with numbers, because a table numbers its rows even if the schema
 * has string ids.
 */
const isMistyped = (value: unknown, operand: unknown): boolean =>
  typeof value !== typeof operand &&
  [value, operand].every(
    (side) => ['string', 'number', 'boolean'].includes(typeof side) && !Number.isNaN(Number(side)),
  );

/** Rejects `Prisma.DbNull`, `Prisma.skip` and the like, which are instances without data. */
export function rejectSentinel(column: string, value: unknown): void {
  const isInstance = Object.prototype.toString.call(value) === '[object Object]';
  if (isInstance && !isLiteral(value) && Object.keys(Object(value)).length === 0)
    unsupported(`${column}: ${Object(value).constructor.name}`);
}

/** The unique constraint for whose columns a filter gives values. */
export function findUniqueKey(where: object, keys: UniqueKeys): readonly string[] | undefined {
  const conditions = new Map(flattenConditions(where, keys));
  return keys.find((key) => key.every((column) => conditions.has(column)));
}

/**
 * Checks the filter of a statement about one row. A column that the table does not declare unique may be so in the schema.
 * @throws the error of Prisma if the filter cannot identify a row
 */
export function requireUnique(where: object | undefined, keys: UniqueKeys): void {
  if (!isLiteral(where)) throw invalidArgs('Argument `where` is missing.');
  for (const [column = '', ...others] of keys)
    if (others.length === 0 && (where[column] === null || isLiteral(where[column])))
      throw invalidArgs(`Argument \`${column}\` must be a value, and not null.`);
  const values = Object.values(where);
  const mayBeUnique =
    !values.includes(undefined) && values.some((value) => sqlValue(value) !== null);
  if (findUniqueKey(where, keys) === undefined && !mayBeUnique)
    throw invalidArgs('Argument `where` needs at least one unique field.');
}
