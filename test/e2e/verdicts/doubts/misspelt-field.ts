// The step writes "comitted", so the flag is never set.

import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';

const model = system({
  name: 'typo-in-a-write',
  define: () =>
    behaviour(
      { tx: { committed: false, aborted: false } },
      {
        commit: ({ tx }) => ({ tx: { ...tx, comitted: true } }),
        abort: ({ tx }) => ({ tx: { ...tx, aborted: true } }),
      },
    ),
});

export const misspeltField = spec(model, {
  about: 'typo in a write',
  properties: [invariant('not both', ({ tx }) => !(tx.committed && tx.aborted))],
});
