// A broken lock, whose program counters rise although they are finite.

import {
  behaviour,
  forEach,
  integer,
  invariant,
  spec,
  system,
} from '../../../../../checker/index.ts';

// Lines 0 to 2 prepare a job. Line 3 waits until the lock is free, line 4 takes it, and line 5 is the critical section.
const model = system({
  name: 'program-counter',
  parameters: { workers: integer(6, { from: 2, to: 9 }) },
  define: ({ workers }) =>
    behaviour(
      { pc: Array<number>(workers).fill(0), locked: false },
      {
        run: forEach(
          [...Array(workers).keys()],
          ({ pc, locked }, i) =>
            !(pc[i] === 3 && locked) && {
              pc: pc.with(i, (pc[i]! + 1) % 6),
              locked: pc[i] === 4 || (locked && pc[i] !== 5),
            },
        ),
      },
    ),
});

export const lockSpec = spec(model, {
  about: 'test, then set',
  properties: [
    invariant('mutual exclusion', ({ pc }) => pc.filter((line) => line === 5).length <= 1),
  ],
});
