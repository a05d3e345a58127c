/**
 * The errors that `fakePrisma` and `FakeTable` throw. They have Prisma's codes and pass `instanceof` for its classes, so that the user's
 * error handling runs unchanged.
 */

import { ModelError } from '../../../../language/errors.ts';
import { isObject } from '../../../../language/validators.ts';
import { shared } from '../../../runtime/shared.ts';

const IMITATION = Symbol.for('holds.prismaError');

/** An error that passes for an instance of Prisma's class of the same name. */
abstract class PrismaError extends Error {
  get [IMITATION](): true {
    return true;
  }
}

class PrismaClientKnownRequestError extends PrismaError {
  override get name(): string {
    return 'PrismaClientKnownRequestError';
  }
}

class PrismaClientValidationError extends PrismaError {
  override get name(): string {
    return 'PrismaClientValidationError';
  }
}

/**
 * Makes `error instanceof Prisma.PrismaClientKnownRequestError` true for the errors of the fakes. Holds cannot import that class, of which
 * a project may even have several copies. But each copy inherits `instanceof` from `Error`, and has a string tag that survives
 * minification.
 */
export function imitatePrismaErrors(): void {
  shared('holds.prismaErrors', () => {
    const ordinary = Error[Symbol.hasInstance];
    function hasInstance(this: ErrorConstructor, value: unknown): boolean {
      if (ordinary.call(this, value)) return true;
      if (!isObject(value) || !(IMITATION in value)) return false;
      return Reflect.get(Object(this.prototype), Symbol.toStringTag) === value['name'];
    }
    const descriptor = { value: hasInstance, configurable: true, writable: true };
    return Reflect.defineProperty(Error, Symbol.hasInstance, descriptor);
  });
}

const requestError = (code: string, message: string, meta?: object): Error =>
  Object.assign(new PrismaClientKnownRequestError(message), { code }, meta && { meta });

export const uniqueViolation = (columns: readonly string[]): Error =>
  requestError('P2002', `Unique constraint failed on the fields: (${columns.join(', ')})`, {
    target: [...columns],
  });

export const notFound = (): Error =>
  requestError('P2025', 'No record was found for the operation.');

export const transactionError = (message: string): Error =>
  requestError('P2028', `Transaction API error: ${message}`);

export const writeConflict = (): Error =>
  requestError('P2034', 'Transaction failed due to a write conflict or a deadlock.');

export const transactionAborted = (): Error =>
  requestError(
    'P2039',
    'Database error. Code: `25P02`. Message: `current transaction is aborted, commands ignored until end of transaction block`',
  );

/** The error for arguments that Prisma rejects before it sends anything. */
export const invalidArgs = (message: string): Error => new PrismaClientValidationError(message);

/** Whether PostgreSQL has reported an error, which aborts a transaction. Prisma itself raises P2025 when a statement finds no row. */
export const isDatabaseError = (error: unknown): boolean =>
  isObject(error) && /^P2\d{3}$/.test(String(error['code'])) && error['code'] !== 'P2025';

/** @throws ModelError, which ends the search */
export function unsupported(feature: string): never {
  throw new ModelError(
    `FakeTable does not support ${feature}. Implement it in a subclass: class Users extends FakeTable<User> { async findFirst(…) { … } }.`,
  );
}
