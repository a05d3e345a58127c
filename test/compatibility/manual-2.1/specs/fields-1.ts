import { atMost, atMostOverall, messagesInFlight, queue, reachable, spec } from 'holds';
import { lockServer } from '../models/lock-server.ts';

export const exampleSpec = spec(lockServer, {
  name: 'fields-1',
  about: 'all clients of the lock server can finish',
  properties: [reachable('all finish', ({ client }) => client.every((at) => at === 'done'))],
  // In the common set-up:
bounds: {
  queue: atMost(2, 'server', (queue) => queue.size),
  waiting: atMostOverall(2, ({ client }) => client.count((at) => at === 'waiting')),
  inFlight: messagesInFlight(2),
},
});
