// A set stores equal facts once, so the double charge is invisible.

import { Set } from 'immutable';
import { invariant, onePer, remember, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<never, 'bank'>();

const bank = role({ initial: () => 0, actions: { charge: (n) => n < 2 && step(n + 1) } });
const model = remember(
  protocol({ name: 'charged-twice', roles: () => ({ bank: { count: 1, role: bank } }) }),
  {
    facts: { charged: Set<{ order: number; n?: number }>() },
    by: { bank: () => ({ charged: { order: 7 } }) },
  },
);

export const onePerCannotFail = spec(model, {
  about: 'charged twice',
  properties: [
    invariant('one charge', (_, { history }) => onePer(history.charged, ({ order }) => order)),
  ],
});
