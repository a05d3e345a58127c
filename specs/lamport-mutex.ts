import {
  because,
  each,
  eachPair,
  eachStep,
  invariant,
  leadsTo,
  reachable,
  type Spec,
  spec,
  stepInvariant,
  weak,
} from '../checker/index.ts';
import { lamportMutex } from '../models/lamport-mutex.ts';

/** The three conditions of the paper, for two processes that request again and again, and for three that request once. */
export const lamportMutexSpec: Spec = spec(lamportMutex, {
  about: 'mutual exclusion with logical clocks grants requests in timestamp order (Lamport)',
  section: '4. Locks and fencing',
  labels: {
    'at most one process is inside': 'Mutual exclusion',
    'every request is granted': 'Starvation freedom',
  },
  normalRun:
    'two processes request at the same time, and the second is next when the first has left',
  properties: [
    invariant(
      'at most one process is inside',
      eachPair(
        'process',
        (one, other) =>
          one.at !== 'inside' || other.at !== 'inside' || because('both are inside at once'),
      ),
    ),
    invariant(
      'requests are granted in the order of their times',
      eachPair('process', (one, other, { first, second }) => {
        const granted = one.at === 'inside' ? one.queue.get(first) : undefined;
        const waiting = other.queue.get(second);
        return (
          granted === undefined ||
          waiting === undefined ||
          granted <= waiting ||
          because('the first is inside, but the second requested earlier')
        );
      }),
    ),
    // The clock condition.
    invariant(
      'a process has a later time than each request that it has received',
      each('process', ({ time, queue }, { self }) =>
        queue.every((sent, by) => by === self || time > sent),
      ),
    ),
    stepInvariant(
      'a request or release has a later time than all before it in its process',
      eachStep(
        'process',
        (before, after) =>
          before.at === after.at || after.at === 'inside' || after.time > before.time,
      ),
    ),
    leadsTo(
      'every request is granted',
      each('process', ({ at }) => at === 'waiting'),
      each('process', ({ at }) => at === 'inside'),
      { fairness: weak('deliver', 'enter', 'leave') },
    ),

    reachable(
      'two processes request at the same time, and the second is next when the first has left',
      eachPair('process', (one, other, { first, second }) => {
        const own = other.queue.get(second);
        return (
          one.at !== 'waiting' &&
          one.at !== 'inside' &&
          own !== undefined &&
          other.queue.get(first) === own
        );
      }),
    ),
  ],
  network: 'fifo',
  rising: { time: 9 },
  scopes: {
    'two processes, for ever': {},
    'three processes, once each': { processes: 3, again: false, rising: false, timeSpread: 20 },
  },
  spare: {
    'heed in process acknowledge':
      'only requests are compared here, and they set the clocks too; lamport-clock compares all events',
    'heed in process release': 'as in acknowledge',
  },
  variants: {
    // The processes are unchanged: a release overtakes its request, or a later request an earlier one.
    'channels-not-fifo': {
      set: { network: 'unordered' },
      violates: 'at most one process is inside',
    },
    'clocks-not-set-by-messages': {
      set: { heed: (time) => time },
      violates: 'at most one process is inside',
    },
    'no-order-of-equal-times': {
      set: { isBefore: (one, other) => one.time <= other.time },
      violates: 'at most one process is inside',
    },
    'enters-without-acknowledgements': {
      set: { isComplete: true },
      violates: 'at most one process is inside',
    },
  },
});
