/** `postgres()` and `redis()`: the public functions that put a real server into the world of `inEveryOrder`. */

import { aFunction, fields, optional, validateArguments } from '../../language/validators.ts';
import type { Scheduler, Servers, TaskRef } from './contract.ts';
import type { Keys, Tables } from './server-data.ts';
import type { ServerSettings } from './settings.ts';
import { watchSockets } from './sockets.ts';
import type { WaitLimit } from './waiting.ts';

export type { Keys, Tables };

/** Marks a server, for all copies of this module. */
export const SERVER: unique symbol = Symbol.for('holds.server');

/** A real server in the world of `inEveryOrder`. Properties see its data as `Data`. */
export interface Server<Data = unknown> {
  /** A function, so that printing a server shows no password. */
  readonly [SERVER]: () => ServerSettings;
  /** Exists only as a type. */
  readonly view?: Data;
}

export const isServer = (value: unknown): value is Server =>
  typeof value === 'object' && value !== null && SERVER in value;

export interface PostgresOptions {
  /** Puts the database into its initial state before each execution, for code that changes the schema. Holds then saves no rows. */
  readonly reset?: () => unknown;
}

/**
 * Declares a real PostgreSQL database for the `world` of `inEveryOrder`. Every execution starts with the rows and sequences that the
 * database had when the check began, and Holds restores them afterwards.
 * @param url the connection URL. The name of the database must contain the word `test`.
 * @param options `reset` is a function that restores the database before each execution, for code that changes the schema. Holds then
 * saves no rows.
 */
export function postgres<Data = Tables>(
  url: string | undefined,
  options: PostgresOptions = {},
): Server<Data> {
  validateArguments('postgres', { options: fields({ reset: optional(aFunction) }) }, { options });
  watchSockets();
  return { [SERVER]: () => ({ kind: 'postgres', url, reset: options.reset }) };
}

/**
 * Declares a real Redis database for the `world` of `inEveryOrder`. Every execution starts with the keys that the database had when the
 * check began, and Holds restores them afterwards.
 * @param url the connection URL. The database must have the key `holds:test`, which marks it as meant for tests.
 */
export function redis<Data = Keys>(url: string | undefined): Server<Data> {
  watchSockets();
  return { [SERVER]: () => ({ kind: 'redis', url }) };
}

/**
 * Waits for exclusive use of each server, saves its data, and intercepts the connections of this process. Tasks can reach no other server,
 * even if `world` is empty. Call it as Holds's own code, and call `close` whatever happens.
 * @throws ModelError if a server cannot be reached or is not meant for tests. Nothing has then been written to it.
 */
export async function openServers<Task extends TaskRef>(
  world: Readonly<Record<string, Server>>,
  scheduler: Scheduler<Task>,
  limit?: WaitLimit,
): Promise<Servers<Task>> {
  // Programs without servers need not load the protocols.
  const { open } = await import('./open.ts');
  const settings = Object.entries(world).map(([name, server]) => [name, server[SERVER]()] as const);
  return open(Object.fromEntries(settings), scheduler, limit);
}
