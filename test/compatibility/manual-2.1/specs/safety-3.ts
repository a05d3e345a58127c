import { because, each, everyPair, invariant, neverFalls, noTwo, onePer, queue, spec, stepInvariant } from 'holds';
import { lockServer } from '../models/lock-server.ts';

export const exampleSpec = spec(lockServer, {
  name: 'safety-3',
  about: 'a property of the lock server',
  properties: [
    // In the common set-up:
invariant('the queue is short', each('server', ({ size }) => size <= 3 || because(`${size} are queued`))),
invariant('mutual exclusion', ({ client }) => noTwo(client, (at) => at === 'inside')),
invariant('one message per sender', (_, { inFlight }) => onePer(inFlight, ({ from }) => from)),
invariant('grants follow the queue', ({ server }, { inFlight }) =>
  everyPair(inFlight, server.toList(), ({ message, to }, queue) => message.kind !== 'granted' || to === queue.first()),
),
stepInvariant('finished clients stay finished', (before, after) =>
  neverFalls(before.client.count((at) => at === 'done'), after.client.count((at) => at === 'done')),
),
  ],
});
