// Outside async code, these parameters are the user's own, so neither their stored names nor their digest may be migrated.
import { behaviour, integer, invariant, spec, system } from 'holds';

const model = system({
  name: 'own-names',
  parameters: {
    preemptions: integer(1, { from: 0, to: 5 }),
    interruptions: integer(1, { from: 0, to: 5 }),
    answers: integer(1, { from: 0, to: 5 }),
  },
  define: ({ preemptions, interruptions, answers }) =>
    behaviour({ count: 0 }, { add: ({ count }) => count < preemptions + interruptions + answers && { count: count + 1 } }),
});

export const ownNames = spec(model, {
  about: 'a counter stops at the sum of three parameters',
  properties: [invariant('at most three', ({ count }) => count <= 3)],
  variants: { more: { set: { preemptions: 2, interruptions: 2 }, violates: 'at most three' } },
});
