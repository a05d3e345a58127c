/** A handler restarts its timer with 0 ticks, so the timer has the same value before and after. */

import { each, invariant, randomTicks, spec, vocabulary } from '../../../../../checker/index.ts';

const { role, protocol, step, start } = vocabulary<never, 'node', 'retry'>();
const node = role<number>({
  initial: () => 0,
  initialTimers: { retry: 1 },
  timers: { retry: (tries) => step(tries + 1, start('retry', randomTicks(0, 2))) },
});

export const restartedTimer = spec(
  protocol({ name: 'restarted-timer', roles: () => ({ node: { count: 1, role: node } }) }),
  {
    about: 'a node tries once',
    properties: [
      invariant(
        'it tries once',
        each('node', (tries) => tries < 2),
      ),
    ],
  },
);
