import { List } from 'immutable';
import { expect } from 'vitest';
import {
  behaviour,
  forEach,
  invariant,
  type ProcessId,
  processes,
  type Spec,
  spec,
  system,
} from '../../../../../checker/index.ts';
import { searchSpec } from '../../search-spec.ts';
import { newFolder } from '../disk/same-as-in-memory.ts';

export const PROVE = { symmetry: 'prove' } as const;

/** Clients join a line, so the last state has an image for each permutation. Only a clock changes after that. */
export function lineOf(count: number, clocks = 1): Spec {
  const clients = processes('client', count);
  const model = system({
    name: 'line',
    define: () =>
      behaviour(
        { line: List<ProcessId>(), isFull: false, clock: 0 },
        {
          join: forEach(
            clients,
            ({ line }, id) =>
              !line.includes(id) && { line: line.push(id), isFull: line.size + 1 === count },
          ),
          tick: ({ isFull, clock }) => isFull && clock + 1 < clocks && { clock: clock + 1 },
        },
        { symmetric: [clients] },
      ),
  });
  return spec(model, {
    about: 'clients join a line',
    properties: [invariant('the line is limited', ({ line }) => line.size <= count)],
  });
}

/** Kills a search on disk after some slices of work, and resumes it. */
export async function resumed(subject: Spec, slices: number) {
  const options = { ...PROVE, disk: { folder: newFolder(), interval: 0 } };
  let left = slices;
  const onSlice = () => {
    if (--left < 0) throw new Error('killed');
  };
  await expect(searchSpec(subject, { ...options, onSlice })).rejects.toThrow('killed');
  const result = await searchSpec(subject, options);
  expect(result.restored?.states).toBeGreaterThan(15);
  expect(result.restored?.states).toBeLessThan(result.states);
  return result;
}
