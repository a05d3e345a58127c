import { alwaysEventually, each, eventually, eventuallyAlways, leadsTo, queue, spec, weak } from 'holds';
import { lockServer } from '../models/lock-server.ts';

export const exampleSpec = spec(lockServer, {
  name: 'liveness-1',
  about: 'a property of the lock server',
  properties: [
    // In the common set-up:
eventually('each client enters', each('client', (at) => at === 'inside'), { fairness: weak('ask', 'deliver', 'leave') }),
alwaysEventually('the lock is free', each('server', (queue) => queue.isEmpty()), { fairness: weak('deliver', 'leave') }),
eventuallyAlways('the network is empty', (_, { inFlight }) => inFlight.isEmpty(), { fairness: weak('deliver') }),
leadsTo(
  'a waiting client enters',
  each('client', (at) => at === 'waiting'),
  each('client', (at) => at === 'inside'),
  { fairness: weak('deliver', 'leave') },
),
  ],
});
