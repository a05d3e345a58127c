import { behaviour, invariant, spec, system } from 'holds';

const clock = system({
  name: 'clock',
  define: () => behaviour({ hour: 1 }, { advance: ({ hour }) => ({ hour: (hour % 12) + 1 }) }),
});

export const clockSpec = spec(clock, {
  about: 'a clock that shows the hour',
  properties: [invariant('the hour is at most 12', ({ hour }) => hour <= 12)],
});
