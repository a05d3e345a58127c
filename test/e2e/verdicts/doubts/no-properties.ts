// The invariant is declared but never listed.

import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';
import type { SystemSubject } from '../../../../checker/language/model/subject.ts';

export const inStock = invariant<SystemSubject<{ stock: number }>>(
  'never oversold',
  ({ stock }) => stock >= 0,
);

const model = system({
  name: 'unlisted',
  define: () =>
    behaviour(
      { stock: 1 },
      {
        sell: (s) => s.stock >= 0 && { stock: s.stock - 1 },
      },
    ),
});

export const noProperties = spec(model, {
  about: 'unlisted',
  properties: [],
});
