/** A cycle of four steps, whose other draws take many more. */

import {
  anyStep,
  eventually,
  randomTicks,
  some,
  spec,
  vocabulary,
  weak,
} from '../../../../../checker/index.ts';

const { role, protocol, step, start } = vocabulary<never, 'worker', 'backoff'>();
const wait = start('backoff', randomTicks(1, 4));

const worker = role<'trying' | 'failed' | 'done'>({
  initial: () => step('trying', start('backoff', 1)),
  timers: { backoff: (at) => step(at === 'trying' ? 'failed' : 'trying', wait) },
});

export const draws = spec(
  protocol({ name: 'endless-backoff', roles: () => ({ worker: { count: 1, role: worker } }) }),
  {
    about: 'a worker retries forever, whatever its backoff',
    synchronous: true,
    properties: [
      eventually(
        'it finishes',
        some('worker', (at) => at === 'done'),
        { fairness: weak(anyStep), probability: 1 },
      ),
    ],
  },
);
