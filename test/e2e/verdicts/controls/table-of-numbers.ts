// The back-off is correct for every attempt, but the invariant's table of expected delays ends at the bound.

import { atMostOverall, behaviour, invariant, spec, system } from '../../../../checker/index.ts';

const DELAYS = [1, 2, 4];
const model = system({
  name: 'back-off',
  define: () =>
    behaviour(
      { attempt: 0, delay: 1 },
      {
        fail: (s) => ({ attempt: s.attempt + 1, delay: 2 * s.delay }),
        succeed: () => ({ attempt: 0, delay: 1 }),
      },
    ),
});

export const tableOfNumbers = spec(model, {
  about: 'the delay doubles',
  bounds: { attempts: atMostOverall(DELAYS.length - 1, ({ attempt }) => attempt) },
  properties: [
    invariant('the delay is as planned', ({ attempt, delay }) => delay === DELAYS[attempt]),
  ],
});
