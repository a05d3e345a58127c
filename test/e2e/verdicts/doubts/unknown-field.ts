// The property reads a field that no state has.

import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';

const model = system({
  name: 'typo-in-a-read',
  define: () =>
    behaviour(
      { job: { runs: 0 } },
      {
        run: ({ job }) => job.runs < 2 && { job: { runs: job.runs + 1 } },
      },
    ),
});

export const unknownField = spec(model, {
  about: 'typo in a read',
  properties: [
    // @ts-expect-error Holds does not run the compiler.
    invariant('runs once', ({ job }) => !(job.run > 1)),
  ],
});
