import {
  eachStep,
  environment,
  formula,
  invariant,
  reachable,
  reachableStep,
  type Spec,
  spec,
  weak,
} from '../checker/index.ts';
import { depots } from '../models/depot.ts';

export const depotSpec: Spec = spec(depots, {
  about: 'parcels that are brought to a depot',
  properties: ({ carriers }) => [
    invariant('no parcel comes twice', ({ depot }) =>
      depot.every((parcels) => parcels.size <= carriers),
    ),
    reachable('all are done', ({ carrier }) => carrier.every((at) => at === 'done')),
    reachableStep(
      'one is thanked',
      eachStep('carrier', (before, after) => before !== 'done' && after === 'done'),
    ),
    formula(
      'who brings a parcel is thanked',
      ({ all, always, and, eventually, implies }) =>
        and(
          ...all('carrier').map((id) =>
            always(
              implies(
                ({ carrier }) => carrier.get(id) === 'waiting',
                eventually(({ carrier }) => carrier.get(id) === 'done'),
              ),
            ),
          ),
        ),
      { fairness: weak(environment('deliver')) },
    ),
  ],
  connections: 'all',
  normalRun: 'all are done',
  variants: {
    'depot-crashes': {
      set: { crash: 1, restart: 1 },
      violates: 'who brings a parcel is thanked',
    },
    resent: { set: { duplication: 1 }, violates: 'no parcel comes twice' },
  },
});
