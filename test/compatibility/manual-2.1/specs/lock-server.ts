import {
  each,
  eachPair,
  invariant,
  leadsTo,
  reachable,
  type Spec,
  spec,
  weak,
} from 'holds';
import { lockServer } from '../models/lock-server.ts';

export const lockServerSpec: Spec = spec(lockServer, {
  about: 'a server that gives a lock to one client at a time',
  section: '4. Locks and fencing',
  labels: {
    'two clients are never inside': 'Mutual exclusion',
    'who waits gets in': 'Starvation freedom',
  },
  properties: [
    invariant(
      'two clients are never inside',
      eachPair('client', (one, other) => one !== 'inside' || other !== 'inside'),
    ),
    reachable('all have been inside', ({ client }) => client.every((at) => at === 'done')),
    leadsTo(
      'who waits gets in',
      each('client', (at) => at === 'waiting'),
      each('client', (at) => at === 'inside'),
      { fairness: weak('deliver', 'leave') },
    ),
  ],
  variants: {
    duplication: { set: { duplication: 1 }, violates: 'two clients are never inside' },
  },
});
