import { type ChildProcess, spawn } from 'node:child_process';
import { resolve } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Queue } from 'bullmq';
import { PREFIX, QUEUE } from '../../../../checker/commands/queue/job.ts';
import { children, running } from '../../../support/servers.ts';

const HOLDS = 'checker/commands/cli/holds.mjs';

/** The number of waiting jobs, and for each active job the number of workers that have begun it. */
export async function jobsIn(url: string) {
  // It leaves the settings of the queue as they are.
  const queue = new Queue(QUEUE, { connection: { url }, prefix: PREFIX, skipMetasUpdate: true });
  const waiting = await queue.getWaitingCount();
  const active = await queue.getActive();
  await queue.close();
  return { waiting, begun: active.map(({ attemptsStarted }) => attemptsStarted) };
}

/** Waits until a condition is true. The test has a time limit. */
export async function until(isSo: () => Promise<boolean>): Promise<void> {
  while (!(await isSo())) await setTimeout(50);
}

/** Begins a check. */
export function begun(args: readonly string[]): ChildProcess {
  const child = spawn(process.execPath, [resolve(HOLDS), 'check', ...args], { stdio: 'ignore' });
  children.add(child);
  return child;
}

/** Returns a function that starts a worker. It runs one search at a time, unless more arguments say otherwise. */
const workerOf =
  (...program: readonly string[]) =>
  (url: string, ...args: readonly string[]): Promise<ChildProcess> =>
    running(
      process.execPath,
      [...program, '--queue', url, '--searches', '1', ...args],
      'Running searches from',
    );

export const worker = workerOf(resolve(HOLDS), 'worker');

/** For tests that wait for a lock to expire. */
export const shortLockWorker = workerOf(
  resolve('checker/commands/cli/start.mjs'),
  resolve('test/unit/commands/queue/short-lock-worker.ts'),
);
