import { eventually, formula, spec, weak } from 'holds';
import { lockServer } from '../models/lock-server.ts';

export const exampleSpec = spec(lockServer, {
  name: 'liveness-3',
  about: 'a property of the lock server',
  properties: [
    // In the common set-up:
formula(
  'if a client waits, a client enters',
  ({ always, eventually, implies }) =>
    always(
      implies(
        ({ client }) => client.includes('waiting'),
        eventually(({ client }) => client.includes('inside')),
      ),
    ),
  { fairness: weak('deliver') },
),
  ],
});
