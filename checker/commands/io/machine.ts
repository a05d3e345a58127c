/** Finds how much memory and how many cores searches may use, respecting the limits of a container. */

import { readFileSync } from 'node:fs';
import { availableParallelism, loadavg, totalmem } from 'node:os';
import { ignoringErrors } from '../../language/errors.ts';

/** The memory of the machine, or the limit of its container, in megabytes. */
export function allowedMegabytes(): number {
  // Without a limit it is 0, undefined, or a huge number.
  const constrained = process.constrainedMemory() || Infinity;
  return Math.min(constrained, totalmem()) / 2 ** 20;
}

/** The share of that memory that all searches may take together. */
export const MEMORY_SHARE = 0.75;

/** The default memory limit of the command, a queue worker and the library. */
export const searchMegabytes = (megabytes = allowedMegabytes()): number =>
  Math.max(1, Math.floor(MEMORY_SHARE * megabytes));

/** The files in which Linux gives the CPU quota and period of a container: one in cgroup v2, two in v1. */
const QUOTAS = [
  ['/sys/fs/cgroup/cpu.max'],
  ['/sys/fs/cgroup/cpu/cpu.cfs_quota_us', '/sys/fs/cgroup/cpu/cpu.cfs_period_us'],
];

/** The cores of the machine, or as many as its container may use, at least one. Node.js 20 ignores that quota. */
export function allowedCores(read = readOrEmpty, cores = availableParallelism()): number {
  const allowed = QUOTAS.map((files) => {
    const [quota, period] = files.flatMap((file) => read(file).trim().split(' ')).map(Number);
    // Without a limit the quota is `max`, or negative.
    return quota && period && quota > 0 ? Math.floor(quota / period) : Infinity;
  });
  return Math.max(1, Math.min(cores, ...allowed));
}

/** Whether this process may use a second core, and the load of the last minute leaves half of one free. Windows reports no load. */
export const hasIdleCore = (): boolean =>
  allowedCores() > 1 && (loadavg()[0] ?? 0) < availableParallelism() - 0.5;

function readOrEmpty(file: string): string {
  // The file is missing on other systems, and outside a container.
  return ignoringErrors(() => readFileSync(file, 'utf8')) ?? '';
}
