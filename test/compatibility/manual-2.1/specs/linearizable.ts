import { linearizable, sequentiallyConsistent, spec } from 'holds';
import { locking } from '../models/locking.ts';

export const linearizableSpec = spec(locking, {
  name: 'linearizable',
  about: 'the lock server behaves like a lock',
  properties: [linearizable('it is a lock', locking), sequentiallyConsistent('it keeps program order', locking)],
});
