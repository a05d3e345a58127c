/**
 * A worker renews the lock of each job that it runs. BullMQ can do that too, but only its recent versions report a lost lock, and only by
 * the job's id, which is the same if the worker has taken the job again.
 */

import type { Job } from 'bullmq';
import { RESULT_NOT_NEEDED } from '../../search/engine/result.ts';

/** A worker that has not renewed its lock for this time counts as dead, in milliseconds. Any shorter pause of Redis costs nothing. */
export const LOCK_TIME = 30_000;

const RENEWALS_PER_LOCK_TIME = 15;

/**
 * Runs a search while it keeps the job locked. Without the lock, the search must stop, because Redis would reject its result and has the
 * job run again.
 * @returns undefined if the lock was lost
 */
export async function whileLocked<Result>(
  job: Pick<Job, 'extendLock'>,
  token: string,
  lockTime: number,
  search: (lost: AbortSignal) => Promise<Result>,
): Promise<Result | undefined> {
  const lost = new AbortController();
  const renew = () =>
    job.extendLock(token, lockTime).then(
      (renewed) => renewed || lost.abort(RESULT_NOT_NEEDED),
      // The worker reports errors of the server.
      () => {},
    );
  const timer = setInterval(renew, lockTime / RENEWALS_PER_LOCK_TIME);
  try {
    const result = await search(lost.signal);
    await renew();
    return lost.signal.aborted ? undefined : result;
  } catch (error) {
    if (lost.signal.aborted) return undefined;
    throw error;
  } finally {
    clearInterval(timer);
  }
}
