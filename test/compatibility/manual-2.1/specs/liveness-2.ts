import { action, anyStep, environment, eventually, oneOf, processes, some, spec, stepsOf, strong, weak } from 'holds';
import { lockServer } from '../models/lock-server.ts';

export const exampleSpec = spec(lockServer, {
  name: 'liveness-2',
  about: 'a property of the lock server',
  properties: [
    // In the common set-up:
[
  weak(anyStep),
  weak(oneOf('ask', 'deliver')),
  strong(stepsOf('client'), stepsOf('server')),
  weak(action('ask', processes('client', 3)[0]), environment('deliver')),
].map((fairness, index) => eventually(`entry ${index}`, some('client', (at) => at === 'inside'), { fairness })),
  ],
});
