/** Asks PostgreSQL which connections wait for which others' locks, so that the search knows when a statement is blocked or deadlocked. */

import { nodesOnCycles } from '../cycles.ts';
import type { PostgresClient } from './client.ts';

/** For each process id, those that it waits for. */
type WaitForGraph = Readonly<Record<number, readonly number[]>>;

export const PREPARE_WAITS = `PREPARE holds_waits (int[]) AS
  SELECT json_object_agg(pid, pg_blocking_pids(pid) || pg_safe_snapshot_blocking_pids(pid)) FROM unnest($1) pid`;

const LOCK_TAG = [
  'locktype',
  'database',
  'relation',
  'page',
  'tuple',
  'virtualxid',
  'transactionid',
  'classid',
  'objid',
  'objsubid',
];
const tagOf = (alias: string) => `(${LOCK_TAG.map((column) => `${alias}.${column}`)})::text`;

/** Leaves out the waits for a process that merely comes earlier in the lock's queue. */
const WAITS_FOR_HOLDERS = `WITH locks AS MATERIALIZED (TABLE pg_locks)
  SELECT coalesce(json_object_agg(waiter.pid, array(
    SELECT holder.pid FROM locks holder
    WHERE holder.granted AND ${tagOf('holder')} = ${tagOf('waiter')} AND holder.pid = ANY (pg_blocking_pids(waiter.pid)))), '{}')
  FROM locks waiter WHERE NOT waiter.granted`;

/** Identifies the lock for which a process waits. A wait for a safe snapshot has none. */
export const awaitedLock = (client: PostgresClient, pid: number): Promise<string | undefined> =>
  client.run(`SELECT ${tagOf('pg_locks')} FROM pg_locks WHERE pid = ${pid} AND NOT granted`);

const hasCycle = (pids: readonly number[], waits: WaitForGraph): boolean =>
  nodesOnCycles(pids, (pid) => waits[pid] ?? []).length > 0;

/**
 * The processes that these processes wait for. A cycle through a lock's queue is not a deadlock, because the server reorders the queue
 * after `deadlock_timeout`. Until then, no process counts as waiting.
 */
export async function queryLockWaits(
  client: PostgresClient,
  pids: readonly number[],
): Promise<WaitForGraph> {
  const waits = await client.json<WaitForGraph>(`EXECUTE holds_waits ('{${pids}}')`);
  if (!hasCycle(pids, waits)) return waits;
  return hasCycle(pids, await client.json<WaitForGraph>(WAITS_FOR_HOLDERS)) ? waits : {};
}
