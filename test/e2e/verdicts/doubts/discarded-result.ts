// The updated Set is discarded, so the history of payments stays empty.

import { Set } from 'immutable';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';

const model = system({
  name: 'discarded',
  define: () =>
    behaviour(
      { paid: Set<number>(), payments: 0 },
      {
        pay: (s) => {
          if (s.payments === 2) return false;
          s.paid.add(s.payments);
          return { payments: s.payments + 1 };
        },
      },
    ),
});

export const discardedResult = spec(model, {
  about: 'discarded',
  properties: [invariant('paid once', ({ paid, payments }) => payments < 2 || paid.size <= 1)],
});
