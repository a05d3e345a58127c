import { invariant, spec } from 'holds';
import { lockServer } from '../models/lock-server.ts';

export const lossyLockSpec = spec(lockServer, {
  name: 'lossy-lock',
  about: 'the lock is exclusive, even if a message is lost',
  properties: [invariant('mutual exclusion', ({ client }) => client.count((at) => at === 'inside') <= 1)],
  faults: { loss: 1 },
  scopes: { 'two clients': { clients: 2 }, 'three clients, no loss': { clients: 3, loss: 0 } },
  variants: { duplication: { set: { duplication: 1 }, violates: 'mutual exclusion' } },
});
