import { each, eachPair, eachStep, invariant, queue, reachable, reachableStep, some, somePair, someStep, spec, stepInvariant } from 'holds';
import { lockServer } from '../models/lock-server.ts';

export const exampleSpec = spec(lockServer, {
  name: 'safety-2',
  about: 'a property of the lock server',
  properties: [
    // In the common set-up:
invariant('no client is queued twice', each('server', (queue) => queue.toSet().size === queue.size)),
reachable('a client is inside', some('client', (at) => at === 'inside')),
invariant('two clients are never inside', eachPair('client', (one, other) => one !== 'inside' || other !== 'inside')),
reachable('one waits for another', somePair('client', (one, other) => one === 'waiting' && other === 'inside')),
stepInvariant('only a waiting client enters', eachStep('client', (before, after) => after !== 'inside' || before === 'waiting')),
reachableStep('a client leaves', someStep('client', (before) => before === 'inside')),
  ],
});
