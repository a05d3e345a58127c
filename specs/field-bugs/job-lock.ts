import {
  because,
  invariant,
  leadsTo,
  reachable,
  type Spec,
  spec,
  weak,
} from '../../checker/index.ts';
import { jobLock } from '../../models/field-bugs/job-lock.ts';

export const jobLockSpec: Spec = spec(jobLock, {
  about: 'a job queue with expiring locks must complete each job once',
  section: '11. Real-world bugs',
  normalRun: 'a second run completes the job while the first one is still busy',
  properties: [
    invariant(
      'a job is completed once',
      ({ accepted }) =>
        accepted.size < 2 || because(`the queue has the results of runs ${accepted.join(' and ')}`),
    ),
    invariant(
      'a completed job is not begun again',
      ({ at, accepted }) => accepted.isEmpty() || at === 'completed',
    ),
    leadsTo(
      'a job whose lock does not expire is completed',
      ({ at, lock }) => at === 'active' && lock !== null,
      ({ at, lock }) => at === 'completed' || lock === null,
      { fairness: weak('finish') },
    ),

    reachable(
      'a second run completes the job while the first one is still busy',
      ({ at, accepted, running }) => at === 'completed' && accepted.has(2) && running.has(1),
    ),
  ],
  variants: {
    'accepts-every-result': { set: { mayComplete: true }, violates: 'a job is completed once' },
  },
});
