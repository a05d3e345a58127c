import { calls, lock } from 'holds';
import { lockServer } from '../models/lock-server.ts';

export const locking = calls(lockServer, {
  object: lock(),
  clients: {
    client: {
      invoked: (_, after) =>
        after === 'waiting' ? { kind: 'acquire' } : after === 'done' && { kind: 'release' },
      answered: (_, after) => (after === 'inside' ? 'ok' : undefined),
    },
  },
});
