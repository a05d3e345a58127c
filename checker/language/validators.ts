/** Validators for the arguments of the API. */

import { describeValue, ModelError } from './errors.ts';
import { unknownName } from './suggestions.ts';
import { isLiteral } from './values/malformed-values.ts';

/**
 * What a value given to the API must be: returns what is wrong with it, with its place, or undefined. The compiler finds the same
 * mistakes, but models also run without it, and a wrong argument may make a property hold.
 */
export type Validator = (value: unknown, place: string) => string | undefined;

/**
 * Validates the arguments of a function of the API.
 * @param where the function, with a name that its caller knows: `invariant "one leader"`
 * @param expected a validator for each argument, by name
 * @throws ModelError with the place, the value and what it must be
 */
export function validateArguments<Name extends string>(
  where: string,
  expected: Readonly<Record<Name, Validator>>,
  values: Readonly<Record<Name, unknown>>,
): void {
  for (const name of Object.keys(expected) as Name[]) {
    const problem = expected[name](values[name], name);
    if (problem !== undefined) throw new ModelError(`${where}: ${problem}`);
  }
}

/** @param description what the value must be: `a function` */
export const a =
  (description: string, accepts: (value: unknown) => boolean): Validator =>
  (value, place) =>
    accepts(value) ? undefined : `${place} is ${describeValue(value)}; it must be ${description}.`;

/** The arguments behind those that a function takes: a second predicate, say, would have no effect. */
export const noExtraArguments: Validator = (others) =>
  Array.isArray(others) && others.length > 0
    ? `there is an extra argument: ${describeValue(others[0])}. It would be ignored, so remove it.`
    : undefined;

export const aString = a('a string', (value) => typeof value === 'string');
export const aNumber = a('a number', (value) => typeof value === 'number');
export const aBoolean = a('true or false', (value) => typeof value === 'boolean');
export const aFunction = a('a function', (value) => typeof value === 'function');

/**
 * A function of a model that returns what happens. A body in braces needs `return`; the compiler does not miss it, since undefined means
 * that nothing happens: `({ hour }) => { hour: hour + 1 }`.
 * @param remedy a sentence that says what to write, without its full stop
 */
export const aFunctionThatReturns =
  (remedy: string): Validator =>
  (value, place) =>
    aFunction(value, place) ??
    (lacksReturn(String(value))
      ? `${place} returns nothing, because its body has no return statement. ${remedy}.`
      : undefined);

/** Whether a function has a body in braces that returns nothing, and does nothing else that could be meant. */
export const lacksReturn = (source: string): boolean => {
  const arrow = source.indexOf('=>');
  const body = arrow < 0 ? source : source.slice(arrow + 2).trim();
  return (
    (arrow < 0 || body.startsWith('{')) &&
    !/\{\s*\}$|\b(return|throw|console|assert\w*)\b|\[native code\]/.test(body) &&
    // Other messages are about generators and promises.
    !/^(async\b|function\s*\*|\*)/.test(source)
  );
};

export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

/** An object made by one of the functions of the API, which are named in `makers`. */
export const createdWith = (makers: string, ...fields: readonly string[]): Validator =>
  a(
    `created with ${makers}`,
    (value) => isObject(value) && fields.every((field) => field in value),
  );

export const optional =
  (expected: Validator): Validator =>
  (value, place) =>
    value === undefined ? undefined : expected(value, place);

/** @param description for a value that none accepts */
export const either = (description: string, ...all: readonly Validator[]): Validator =>
  a(description, (value) => all.some((expected) => expected(value, '') === undefined));

export const listOf =
  (item: Validator): Validator =>
  (value, place) =>
    Array.isArray(value)
      ? firstProblem(value, (one, at) => item(one, `${place}[${at}]`))
      : a('an array', () => false)(value, place);

/** An object with any names, whose values are all alike. */
export const recordOf =
  (member: Validator): Validator =>
  (value, place) =>
    aPlainObject(value, place) ??
    firstProblem(Object.entries(Object(value)), ([name, one]) => member(one, `${place}.${name}`));

/** An object with these fields, and any others. */
export const havingFields =
  (known: Readonly<Record<string, Validator>>): Validator =>
  (value, place) =>
    aPlainObject(value, place) ??
    firstProblem(Object.entries(known), ([name, field]) =>
      field(Reflect.get(Object(value), name), `${place}.${name}`),
    );

/** An object with these fields and no others. */
export const fields =
  (known: Readonly<Record<string, Validator>>): Validator =>
  (value, place) => {
    const stray = Object.keys(Object(value)).find((name) => !Object.hasOwn(known, name));
    return (
      aPlainObject(value, place) ??
      (stray && unknownName(`field of ${place}`, stray, Object.keys(known))) ??
      havingFields(known)(value, place)
    );
  };

const aPlainObject = a(
  'an object with named fields',
  (value) => isObject(value) && isLiteral(value),
);

function firstProblem<Item>(
  items: readonly Item[],
  problemIn: (item: Item, at: number) => string | undefined,
): string | undefined {
  for (const [at, item] of items.entries()) {
    const problem = problemIn(item, at);
    if (problem !== undefined) return problem;
  }
  return undefined;
}
