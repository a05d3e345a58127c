import { bar, cells, each, queue, reachable, spec } from 'holds';
import { lockServer } from '../models/lock-server.ts';

export const exampleSpec = spec(lockServer, {
  name: 'fields-2',
  about: 'all clients of the lock server can finish',
  properties: [reachable('all finish', ({ client }) => client.every((at) => at === 'done'))],
  // In the common set-up:
storyboard: {
  milestones: { enters: each('client', (at) => at === 'inside') },
  shows: { server: (queue) => ({ queue: cells(queue, 1) }), client: (at) => ({ is: at, lease: bar(2) }) },
},
});
