// A correct protocol whose fairness lacks either ticks or deliveries.

import { anyStep, each, eventually, spec, vocabulary, weak } from '../../../../../checker/index.ts';

const { role, protocol, step, send, start } = vocabulary<
  { kind: 'abort' },
  'standby' | 'participant',
  'retry'
>();
const standby = role({
  initial: () => step('watching', start('retry', 2)),
  timers: { retry: (me) => step(me, send('participant', { kind: 'abort' }), start('retry', 2)) },
});
const participant = role({
  initial: () => ({ locked: true }),
  on: { abort: () => step({ locked: false }) },
});
const roles = () => ({
  standby: { count: 1, role: standby },
  participant: { count: 1, role: participant },
});

export const unfairTimer = spec(
  protocol({ name: 'unfair-timer', parameters: { assumesAnyStep: false }, roles }),
  {
    about: 'a standby repeats an abort from a timer',
    equalMessages: 'merged',
    properties: ({ assumesAnyStep }) => [
      eventually(
        'the lock is released',
        each('participant', ({ locked }) => !locked),
        {
          fairness: assumesAnyStep ? weak(anyStep) : weak('deliver', 'timer retry'),
        },
      ),
    ],
  },
);
