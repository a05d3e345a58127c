import { eachStep, rising, type Rising, spec, stepInvariant, vocabulary } from 'holds';

type Time = Rising<'time'>;
const Time = rising('time');
const { role, protocol, step } = vocabulary<never, 'writer', never, Time>();

const writer = role<Time>({
  clock: Time,
  initial: () => Time.none,
  actions: { stamp: (_, { now }) => step(now) },
});
const stamps = protocol({ name: 'stamps', roles: () => ({ writer: { count: 1, role: writer } }) });

export const stampsSpec = spec(stamps, {
  about: 'a writer takes timestamps',
  rising: { time: 3 },
  properties: [stepInvariant('timestamps increase', eachStep('writer', (before, after) => after > before))],
});
