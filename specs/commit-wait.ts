import { eachStep, reachableStep, type Spec, spec, stepInvariant } from '../checker/index.ts';
import { commitWait, Time } from '../models/commit-wait.ts';

export const commitWaitSpec: Spec = spec(commitWait, {
  about: 'commit wait keeps timestamps from different clocks in real-time order (Spanner)',
  section: '8. Clocks and ordering',
  labels: {
    'a transaction that begins after another has committed gets a later timestamp':
      'External consistency',
  },
  normalRun: 'two transactions have committed, one after the other',
  properties: [
    stepInvariant(
      'a transaction that begins after another has committed gets a later timestamp',
      eachStep('client', (before, after) => after.isWaiting || after.last > before.last),
    ),
    reachableStep(
      'two transactions have committed, one after the other',
      eachStep('client', (before, after) => before.last !== Time.none && after.last > before.last),
    ),
  ],
  drift: 1,
  rising: { time: 6 },
  variants: {
    'without-the-wait': {
      set: { hasPassed: true },
      violates: 'a transaction that begins after another has committed gets a later timestamp',
    },
    'waits-a-tick-less': {
      set: { hasPassed: (at, now) => at <= now },
      violates: 'a transaction that begins after another has committed gets a later timestamp',
    },
    'clocks-worse-than-promised': {
      set: { drift: 2 },
      violates: 'a transaction that begins after another has committed gets a later timestamp',
    },
  },
});
