// The property allows two holders, so the planted bug passes.

import { behaviour, forEach, invariant, spec, system } from '../../../../checker/index.ts';

const model = system({
  name: 'weak-lock',
  parameters: { checks: true },
  define: ({ checks }) =>
    behaviour(
      { holds: [false, false] },
      {
        take: forEach(
          [0, 1],
          (s, c) =>
            !s.holds[c] && (!checks || !s.holds.includes(true)) && { holds: s.holds.with(c, true) },
        ),
      },
    ),
});

export const variantNotCaught = spec(model, {
  about: 'a planted bug must be caught',
  properties: [invariant('one holder', ({ holds }) => holds.filter(Boolean).length <= 2)],
  variants: { unchecked: { set: { checks: false }, violates: 'one holder' } },
});
