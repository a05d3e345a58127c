/** The rows of the tables of small broken programs. */

import { expect } from 'vitest';
import { countUntilViolation, type Settings } from './counts.ts';
import { specOfTasks, storeNever, type Tasks } from './programs.ts';

export const PUNCTUAL = { lateStart: 0, slowCall: 0 };
export const RESTART = { crash: 1, restart: 1 };

/** Without `isWrong`, the program stores its bug itself. */
export type Row = [
  name: string,
  counts: [states: number, executions: number],
  tasks: Tasks,
  set: Settings,
  isWrong?: (log: readonly unknown[]) => boolean,
];

export async function expectCounts(...[, counts, tasks, set, isWrong]: Row): Promise<void> {
  const fields = isWrong && { properties: [storeNever(({ log }) => isWrong(log))] };
  const countWith = (isLive: boolean) =>
    countUntilViolation(specOfTasks(isLive, tasks, fields), set);
  expect([await countWith(false), await countWith(true)]).toEqual(counts);
}
