/** Compares the search that merges equal histories with one that runs every schedule, and with a parallel one. */

import fc from 'fast-check';
import { expect, vi } from 'vitest';
import { Execution } from '../../../checker/async/reexecution/execution.ts';
import { Schedules } from '../../../checker/async/reexecution/search/schedules.ts';
import { comparable, searchWith } from '../../unit/async/reexecution/parallel/in-process.ts';
import { type Program, specOf } from './programs.ts';

/** Larger programs are left out. */
const MAX_EXECUTIONS = 300;

async function search(program: Program, filters = 0, limits = {}) {
  const states = new Set<string>();
  const result = await searchWith(filters, specOf(program, states), { set: program.set, limits });
  return { states, result };
}

async function searchUnpruned(program: Program) {
  const { releaseWaits } = Schedules.prototype;
  const spies = [
    vi.spyOn(Execution.prototype, 'point', 'get').mockReturnValue(undefined),
    vi.spyOn(Schedules.prototype, 'releaseWaits').mockImplementation(function (
      this: Schedules,
      ...args
    ) {
      this.noteReading();
      releaseWaits.apply(this, args);
    }),
  ];
  return search(program).finally(() => {
    for (const spy of spies) spy.mockRestore();
  });
}

export async function expectSameStates(program: Program): Promise<void> {
  const pruned = await search(program, 0, { states: MAX_EXECUTIONS });
  fc.pre(pruned.result.complete);
  const all = await searchUnpruned(program);
  expect([...all.states].filter((state) => !pruned.states.has(state))).toEqual([]);
  expect(pruned.states.size).toBe(all.states.size);
}

export async function expectSameInParallel(program: Program): Promise<void> {
  const alone = await search(program, 0, { states: MAX_EXECUTIONS });
  fc.pre(alone.result.complete);
  const parallel = await search(program, 2);
  expect(comparable(parallel.result)).toEqual(comparable(alone.result));
  expect(parallel.states).toEqual(alone.states);
}
