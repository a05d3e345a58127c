// The trigger is never true, because the phase is called "waiting".

import { behaviour, leadsTo, spec, system, weak } from '../../../../checker/index.ts';

const model = system({
  name: 'never-triggered',
  define: () =>
    behaviour(
      { phase: 'idle' },
      {
        ask: (s) => s.phase === 'idle' && { phase: 'waiting' },
      },
    ),
});

export const vacuousProperty = spec(model, {
  about: 'never triggered',
  properties: [
    leadsTo(
      'a request is served',
      ({ phase }) => phase === 'pending',
      ({ phase }) => phase === 'served',
      { fairness: weak('ask') },
    ),
  ],
});
