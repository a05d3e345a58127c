// An object that keeps gaining keys.

import { behaviour, invariant, spec, system } from '../../../../../checker/index.ts';

const model = system({
  name: 'growing-object',
  define: () =>
    behaviour<{ jobs: Record<string, string> }>(
      { jobs: {} },
      {
        add: ({ jobs }) => ({ jobs: { ...jobs, [`job${Object.keys(jobs).length}`]: 'new' } }),
        run: ({ jobs }) => Object.keys(jobs).map((id) => ({ jobs: { ...jobs, [id]: 'done' } })),
      },
    ),
});

export const jobSpec = spec(model, {
  about: 'jobs by id',
  properties: [invariant('no job fails', ({ jobs }) => !Object.values(jobs).includes('failed'))],
});
