// A flag outside the state is set on one path, and then blocks all others.

import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';

let isClosed = false;

const model = system({
  name: 'outer-flag',
  define: () =>
    behaviour(
      { sold: 0, closed: false },
      {
        close: () => {
          isClosed = true;
          return { closed: true };
        },
        sell: (s) => s.sold < 2 && !(isClosed && s.sold > 0) && { sold: s.sold + 1 },
      },
    ),
});

export const hiddenStateInTheLibrary = spec(model, {
  about: 'outer flag',
  properties: [invariant('one sale', ({ sold }) => sold <= 1)],
});
