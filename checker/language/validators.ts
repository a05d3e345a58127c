/** Combinators that validate the arguments of the API at run time, and describe what is wrong with them. */

import { describeValue, ModelError } from './errors.ts';
import { unknownName } from './suggestions.ts';
import { isObjectLiteral } from './values/malformed-values.ts';

/**
 * Returns the problem with a value, or undefined if it is valid. The compiler finds the same errors, but models also run without it, and a
 * wrong argument may make a property hold.
 * @param path the location of the value among the arguments, for the message
 */
export type Validator = (value: unknown, path: string) => string | undefined;

/**
 * Validates the arguments of an API function.
 * @param where the function, named so that its caller recognises it: `invariant "one leader"`
 * @param expected a validator for each argument, by name
 * @throws ModelError with the path, the actual value and the expected one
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

/** Creates a validator from a test. @param description completes "it must be …": `a function` */
export const a =
  (description: string, accepts: (value: unknown) => boolean): Validator =>
  (value, path) =>
    accepts(value) ? undefined : `${path} is ${describeValue(value)}; it must be ${description}.`;

/** Validates a rest parameter that must be empty. A second predicate, for example, would be silently ignored. */
export const noExtraArguments: Validator = (extra) =>
  Array.isArray(extra) && extra.length > 0
    ? `there is an extra argument: ${describeValue(extra[0])}. It would be ignored, so remove it.`
    : undefined;

export const aString = a('a string', (value) => typeof value === 'string');
export const aNumber = a('a number', (value) => typeof value === 'number');
export const aBoolean = a('true or false', (value) => typeof value === 'boolean');
export const aFunction = a('a function', (value) => typeof value === 'function');

/**
 * Rejects a model function whose body lacks a `return`, as in `({ hour }) => { hour: hour + 1 }`. The compiler accepts this, because
 * undefined means that nothing happens.
 * @param remedy a sentence that says what to write, without its full stop
 */
export const aFunctionThatReturns =
  (remedy: string): Validator =>
  (value, path) =>
    aFunction(value, path) ??
    (lacksReturn(String(value))
      ? `${path} returns nothing, because its body has no return statement. ${remedy}.`
      : undefined);

/** Whether a function has a body in braces that returns nothing, and has no other evident purpose such as throwing or logging. */
export const lacksReturn = (source: string): boolean => {
  const arrow = source.indexOf('=>');
  const body = arrow < 0 ? source : source.slice(arrow + 2).trim();
  return (
    (arrow < 0 || body.startsWith('{')) &&
    !/\{\s*\}$|\b(return|throw|console|assert\w*)\b|\[native code\]/.test(body) &&
    // Generators and async functions get their own error messages.
    !/^(async\b|function\s*\*|\*)/.test(source)
  );
};

export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

/** Accepts an object that has the `fields` of the results of some API functions. @param creators the names of these functions */
export const createdWith = (creators: string, ...fields: readonly string[]): Validator =>
  a(
    `created with ${creators}`,
    (value) => isObject(value) && fields.every((field) => field in value),
  );

export const optional =
  (expected: Validator): Validator =>
  (value, path) =>
    value === undefined ? undefined : expected(value, path);

/** Accepts a value that any of the validators accepts. @param description completes "it must be …" */
export const either = (description: string, ...validators: readonly Validator[]): Validator =>
  a(description, (value) => validators.some((expected) => expected(value, '') === undefined));

export const listOf =
  (item: Validator): Validator =>
  (value, path) =>
    Array.isArray(value)
      ? Array.from(value, (element, index) => item(element, `${path}[${index}]`)).find(Boolean)
      : a('an array', () => false)(value, path);

/** Accepts an object with any keys, if `item` accepts all its values. */
export const recordOf =
  (item: Validator): Validator =>
  (value, path) =>
    aPlainObject(value, path) ??
    Object.entries(Object(value))
      .map(([name, field]) => item(field, `${path}.${name}`))
      .find(Boolean);

/** An object with these fields, and any others. */
export const havingFields =
  (validators: Readonly<Record<string, Validator>>): Validator =>
  (value, path) =>
    aPlainObject(value, path) ??
    Object.entries(validators)
      .map(([name, field]) => field(Object(value)[name], `${path}.${name}`))
      .find(Boolean);

/** An object with these fields and no others. */
export const fields =
  (validators: Readonly<Record<string, Validator>>): Validator =>
  (value, path) => {
    const extra = Object.keys(Object(value)).find((name) => !Object.hasOwn(validators, name));
    return (
      aPlainObject(value, path) ??
      (extra && unknownName(`field of ${path}`, extra, Object.keys(validators))) ??
      havingFields(validators)(value, path)
    );
  };

const aPlainObject = a(
  'an object with named fields',
  (value) => isObject(value) && isObjectLiteral(value),
);
