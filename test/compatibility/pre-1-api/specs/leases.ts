import { List } from 'immutable';
import {
  atMost,
  atMostOverall,
  because,
  deadlockFree,
  eachPair,
  eachStep,
  invariant,
  messagesInFlight,
  observe,
  reachableStep,
  type Spec,
  spec,
  stepInvariant,
} from '../checker/index.ts';
import { leases } from '../models/leases.ts';

/** Names of clients in texts, though these are symmetric: the first release did not reduce states by that where there are timers. */
const observed = observe(leases, {
  initial: List<string>(),
  note: {
    keeper: (before, { holder }) =>
      before.holder === holder || holder === null ? undefined : holder,
  },
  record: (grants, holder) => grants.push(`to ${holder}`).takeLast(1),
});

export const leasesSpec: Spec = spec(observed, {
  about: 'a lock that is granted for a time',
  properties: [
    invariant(
      'one client holds the lock',
      eachPair(
        'client',
        (one, other) => one.at !== 'holding' || other.at !== 'holding' || because('two hold it'),
      ),
    ),
    stepInvariant(
      'tokens never fall',
      eachStep('keeper', (before, after) => after.token >= before.token),
    ),
    reachableStep(
      'the lock becomes free',
      eachStep('keeper', (before, after) => before.holder !== null && after.holder === null),
    ),
    deadlockFree('it goes on', { final: () => true }),
  ],
  faults: { loss: 1, crash: 1, restart: 1 },
  crashing: ['keeper'],
  network: 'fifo',
  synchronous: true,
  bounds: {
    grants: atMost(3, 'keeper', ({ token }) => token),
    asking: atMostOverall(2, ({ client }) => client.count(({ at }) => at === 'asking')),
    inFlight: messagesInFlight(2),
  },
  variants: {
    lax: { set: { order: 'lax', crash: 0 }, violates: 'one client holds the lock' },
  },
});
