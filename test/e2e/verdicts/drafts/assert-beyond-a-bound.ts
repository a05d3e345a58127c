// The invariant is an assertion, and fails only on the step that the bound prunes.

import assert from 'node:assert';
import { atMostOverall, behaviour, invariant, spec, system } from '../../../../checker/index.ts';

export const assertingSpec = spec(
  system({
    name: 'pool',
    define: () =>
      behaviour(
        { open: 0 },
        {
          connect: (s) => s.open <= 2 && { open: s.open + 1 },
          close: (s) => s.open > 0 && { open: s.open - 1 },
        },
      ),
  }),
  {
    about: 'a pool of two',
    bounds: { open: atMostOverall(2, (s) => s.open) },
    properties: [
      invariant('at most two', (s) => {
        assert.ok(s.open <= 2);
        return true;
      }),
    ],
  },
);
