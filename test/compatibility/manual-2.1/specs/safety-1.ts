import { deadlockFree, each, invariant, reachable, reachableStep, spec, stepInvariant } from 'holds';
import { lockServer } from '../models/lock-server.ts';

export const exampleSpec = spec(lockServer, {
  name: 'safety-1',
  about: 'a property of the lock server',
  properties: [
    // In the common set-up:
invariant('mutual exclusion', ({ client }) => client.count((at) => at === 'inside') <= 1),
stepInvariant('done is final', (before, after) => !before.client.includes('done') || after.client.includes('done')),
reachable('all finish', ({ client }) => client.every((at) => at === 'done')),
reachableStep('the queue changes', (before, after) => !after.server.equals(before.server)),
deadlockFree('no client is stuck', { final: each('client', (at) => at === 'done') }),
  ],
});
