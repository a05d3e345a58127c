// A correct model adds a field that only the reader of a trace needs, and whose name resembles another.

import { each, invariant, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<never, 'job'>();
const job = role<{ error: boolean; tries: number; errors?: number }>({
  initial: () => ({ error: false, tries: 0 }),
  actions: {
    fail: (me) =>
      !me.error &&
      me.tries < 2 &&
      step({ ...me, error: true, tries: me.tries + 1, errors: me.tries + 1 }),
    retry: (me) => me.error && step({ ...me, error: false }),
  },
});

export const fieldForTheTrace = spec(
  protocol({ name: 'job', roles: () => ({ job: { count: 1, role: job } }) }),
  {
    about: 'tries are limited',
    properties: [
      invariant(
        'two tries',
        each('job', ({ tries }) => tries <= 2),
      ),
    ],
  },
);
