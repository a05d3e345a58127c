// The decision false is never recorded, so agreement holds. The compiler rejects this too, but Holds does not run it.

import { Set } from 'immutable';
import { invariant, remember, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<never, 'node'>();

const node = role<{ choice: boolean | null }>({
  initial: () => ({ choice: null }),
  actions: {
    decide: (me) => me.choice === null && [true, false].map((choice) => step({ choice })),
  },
});
const model = remember(
  protocol({ name: 'decisions', roles: () => ({ node: { count: 2, role: node } }) }),
  {
    facts: { decided: Set<boolean>() },
    // @ts-expect-error Holds does not run the compiler.
    by: { node: (_, after) => ({ decided: after.choice }) },
  },
);

export const bareBooleanFact = spec(model, {
  about: 'decisions',
  properties: [invariant('all agree', (_, { history }) => history.decided.size <= 1)],
});
