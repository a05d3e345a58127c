// A property reads a clock through the world.
import { invariant, type Rising, rising, spec, vocabulary } from '../../../../../checker/index.ts';

type Time = Rising<'time'>;
const Time = rising('time');
const { role, protocol, step } = vocabulary<never, 'holder', never, Time>();
const holder = role<{ until: Time }>({
  clock: Time,
  initial: () => ({ until: Time.none }),
  actions: { take: ({ until }, { now }) => until === Time.none && step({ until: now.next }) },
});

export const expiringLease = spec(
  protocol({ name: 'clock-not-shown', roles: () => ({ holder: { count: 1, role: holder } }) }),
  {
    about: 'a lease runs out',
    rising: { time: 4 },
    drift: 1,
    properties: [
      invariant('valid', ({ holder }, { now }) =>
        holder.every(({ until }, id) => until === Time.none || (now(id) ?? until) <= until),
      ),
    ],
  },
);
