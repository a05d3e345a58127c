/**
 * Lets a built-in fake imitate its client library too, such as lazy queries and ordered connections. Like a real database driver, this code
 * runs inside the task.
 */

import { isObject } from '../../language/validators.ts';

/** Calls a method of a fake from a task. The method of a nested object has a dotted name, such as `user.update`. */
export type SendRequest = (method: string, args: readonly unknown[]) => PromiseLike<unknown>;

/** The facilities that a driver gets in one process. */
export interface DriverContext {
  /** The fake as it was declared. Its data is that of the initial state. */
  readonly fake: object;
  /** Sends a request as it is. */
  readonly send: SendRequest;
  /** Makes another client of the same fake, which sends its requests through another function. */
  readonly clientWith: (send: SendRequest) => object;
}

/** The part of a built-in fake that imitates the client library rather than the server. */
export interface FakeDriver {
  /** Returns the function that handles the calls of one process. */
  connect(context: DriverContext): SendRequest;
  /** Whether the driver handles a callback of this method. Otherwise such a method runs as part of the task. */
  takesCallback?(method: string): boolean;
  /** Whether each process has one connection, on which requests and responses stay in order. */
  readonly keepsOrder?: boolean;
  /** Whether the client reconnects by itself, and sends the requests again that have had no response. */
  readonly resends?: boolean;
  /** For a fake that observes crashes: how a request that is in flight at a crash can still take effect; undefined if it cannot. */
  afterCrash?(method: string, args: readonly unknown[]): LateRequest | undefined;
  /** Other arguments, each of which selects another behaviour that the server may show for this request. Objects among them are snapshots. */
  alternatives?(method: string, args: readonly unknown[]): readonly (readonly unknown[])[];
}

/** The arguments with which a request outlives its task. */
export interface LateRequest {
  readonly args: readonly unknown[];
  /** The arguments of a call that runs before `onCrash`, and keeps the request's transaction open. If that call blocks, the request is lost. */
  readonly detach?: readonly unknown[];
}

const DRIVER = Symbol.for('holds.driver');

/** Gives all instances of a class a driver. It stays out of the class's type, which users see. */
export function setDriver({ prototype }: { readonly prototype: object }, driver: FakeDriver): void {
  Object.defineProperty(prototype, DRIVER, { value: driver });
}

export const driverOf = (fake: unknown): FakeDriver | undefined =>
  isObject(fake) ? Reflect.get(fake, DRIVER) : undefined;

/** The method through which `fakePrisma` receives all statements. */
export const EXECUTE = '$execute';

/** A call as the code under test wrote it: `prisma.user.update(…)`, or `tx.user.update(…)` in a transaction. */
export function originalCall(fake: string, method: string, callArgs: readonly unknown[] = []) {
  if (method !== EXECUTE) return { name: `${fake}.${method}`, args: callArgs };
  const [, , isolation, call, ...args] = callArgs;
  return { name: `${isolation === null ? fake : 'tx'}.${call}`, args };
}
