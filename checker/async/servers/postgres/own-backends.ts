/**
 * Ends the server processes of a check that is cut short. A statement keeps running after its client has gone, and its locks would keep
 * Holds from restoring the data and the schema. The list is a setting of Holds's own session, so that the watchdog needs no updates.
 */

import type { PostgresClient } from './client.ts';
import type { PostgresCodec } from './codec.ts';
import { literal } from './sql.ts';

/** A later connection may get the same pid. The start is null if Holds's role may not see it. */
const IDENTITY = `pid || '@' || extract(epoch FROM backend_start)`;
const IS_LISTED = `${IDENTITY} = ANY (string_to_array(current_setting('holds.backends', true), ' '))`;

/** An idle session is spared, because the process may survive the signal and still have that connection in a pool. */
export const END_OWN_BACKENDS = `DO ${literal(`DECLARE backend int; BEGIN
  FOR backend IN SELECT pid FROM pg_stat_activity WHERE ${IS_LISTED} AND state <> 'idle' LOOP
    BEGIN PERFORM pg_terminate_backend(backend); EXCEPTION WHEN insufficient_privilege THEN END;
  END LOOP; END`)}`;

export class OwnBackends {
  readonly #client: PostgresClient;
  readonly #listed = new WeakSet<PostgresCodec>();

  constructor(client: PostgresClient) {
    this.#client = client;
  }

  /** Lists the process of a connection, and forgets those that have ended. Any last request follows on the same socket, so nobody waits. */
  add(codec: PostgresCodec): void {
    if (codec.pid === 0 || this.#listed.has(codec)) return;
    this.#listed.add(codec);
    const update = `SELECT set_config('holds.backends', string_agg(${IDENTITY}, ' '), false)
      FROM pg_stat_activity WHERE pid = ${codec.pid} OR ${IS_LISTED}`;
    this.#client.run(update).catch(() => undefined);
  }

  endBeforeExit(): void {
    this.#client.run(END_OWN_BACKENDS).catch(() => undefined);
  }
}
