/** Three counters: a long counterexample, an unfinished search, and a limit that a parameter sets too low. */

import {
  behaviour,
  integer,
  invariant,
  type Spec,
  spec,
  system,
} from '../../../../../checker/index.ts';

const counter = (name: string, end: number, limit: number): Spec =>
  spec(
    system({
      name,
      parameters: { limit: integer(limit, { from: 1, to: 9999 }) },
      define: () => behaviour({ n: 0 }, { add: ({ n }) => n < end && { n: n + 1 } }),
    }),
    {
      about: 'a counter with a limit',
      properties: ({ limit }) => [invariant('under the limit', ({ n }) => n < limit)],
    },
  );

export const longSpec: Spec = counter('long', 60, 60);
export const unfinishedSpec: Spec = counter('unfinished', 2000, 1000);
export const tightSpec: Spec = counter('tight', 2, 2);
