import { type Map, Set } from 'immutable';
import {
  because,
  each,
  eachPair,
  eachStep,
  invariant,
  leadsTo,
  type ProcessId,
  reachable,
  reachableStep,
  remember,
  type Spec,
  spec,
  weak,
} from '../checker/index.ts';
import { type Client, type Redis, redisLock } from '../models/redis-lock.ts';

/** Whether Redis has a lock that no client holds or requests any more. */
const isAbandoned = (redis: Map<ProcessId, Redis>, client: Map<ProcessId, Client>): boolean =>
  redis.some(({ value }) => value !== null && !client.some(({ id }) => id === value));

/** A client has been inside. */
interface Been {
  readonly client: ProcessId;
}

const observed = remember(redisLock, {
  facts: { left: Set<Been>(), crashed: Set<Been>() },
  by: {
    client(before, after, client, kind) {
      const isOver = before.at === 'inside' && after.at !== 'inside';
      return {
        left: isOver && kind === 'act' && { client },
        crashed: isOver && kind === 'crash' && { client },
      };
    },
  },
});

/** Whether a client is inside after another one of these has been inside. */
const isInsideAfter = (clients: Map<ProcessId, Client>, been: Set<Been>): boolean =>
  clients.some(({ at }, id) => at === 'inside' && been.some(({ client }) => client !== id));

/** Time passes, messages arrive, and due timers are handled. Restarts are not needed. */
const fairness = weak('tick', 'deliver', 'timer expiry', 'timer lease');

/**
 * Mutual exclusion by the lock of `redis-lock`, which depends on time. It holds if clocks have the same speed or the margin covers
 * their drift, timers are handled in time, and all messages except two arrive in order and within a tick. It fails in the
 * environments of the first four variants, although the model is unchanged. Fencing helps there (`fencing.ts`).
 */
export const redisLockExclusionSpec: Spec = spec(observed, {
  name: 'redis-lock-exclusion',
  about: 'a lock on one Redis server is exclusive and live while its timing assumptions hold',
  section: '4. Locks and fencing',
  labels: {
    'critical sections exclude each other': 'Mutual exclusion',
    'a lock that is held becomes free': 'Deadlock freedom',
  },
  normalRun: 'a client leaves, and another gets the lock',
  properties: [
    invariant(
      'critical sections exclude each other',
      eachPair(
        'client',
        (one, other) =>
          one.at !== 'inside' || other.at !== 'inside' || because('both are inside at once'),
      ),
    ),
    leadsTo(
      'a lock that is held becomes free',
      each('redis', ({ value }) => value !== null),
      each('redis', ({ value }) => value === null || because(`the lock stays with ${value}`)),
      { fairness },
    ),
    // Without ticks nothing expires.
    leadsTo(
      'a released lock is free at once, if each message arrives once',
      ({ redis, client }) => isAbandoned(redis, client),
      ({ redis, client }, { faults }) =>
        !isAbandoned(redis, client) || faults.loss + faults.duplication + faults.crash > 0,
      { fairness: weak('deliver') },
    ),
    reachableStep(
      'a client releases the lock',
      eachStep('redis', (_, { value }, { kind }) => value === null && kind === 'deliver'),
    ),
    // A refused request does not extend the lock.
    reachable(
      'a client is refused in the last tick of a lock',
      ({ redis }, { inFlight, faults, remaining }) =>
        faults.late === 0 &&
        inFlight.some(({ message }) => message.kind === 'nil') &&
        redis.some((_, self) => remaining(self, 'expiry') === 1),
    ),
    reachable('a client leaves, and another gets the lock', ({ client }, { history }) =>
      isInsideAfter(client, history.left),
    ),
    reachable('a client crashes inside, and another gets the lock', ({ client }, { history }) =>
      isInsideAfter(client, history.crashed),
    ),
    reachableStep(
      'the lease ends while its client is inside',
      eachStep('client', ({ at }, _, { kind }) => at === 'inside' && kind === 'timer'),
    ),
  ],
  network: 'fifo',
  synchronous: true,
  crashing: ['client'],
  pausing: ['client'],
  jumping: ['redis'],
  scopes: {
    'clients that ask again': {},
    // With a second one, a refusal can arrive during the client's next request.
    'messages that come late': { late: 2 },
    'each fault once': { requests: 1, loss: 1, duplication: 1, crash: 1, restart: 1, late: 1 },
    // Both clocks may move from one extreme to the other during a lease: this needs a margin of four times the drift and one tick.
    'clocks that drift, and a margin for it': { requests: 1, drift: 1, expiry: 6, margin: 5 },
    deep: { loss: 1, duplication: 1, crash: 1, restart: 1, late: 1 },
  },
  spare: {
    leaseLeft: 'a shorter lease is as safe',
    'redis.value': 'Redis does not crash here; in redis-lock it does',
  },
  variants: {
    // Four environments in which the unchanged model fails.
    'pause-in-the-critical-section': {
      set: { pause: 1 },
      violates: 'critical sections exclude each other',
    },
    'clock-jump': {
      set: { jump: 1, jumpBy: 3 },
      violates: 'critical sections exclude each other',
    },
    'drift-beyond-the-margin': {
      set: { drift: 1 },
      violates: 'critical sections exclude each other',
    },
    asynchronous: {
      set: { synchronous: false },
      violates: 'critical sections exclude each other',
    },
    // Clients with a wrong lease: it begins when they get the answer, or has no margin.
    'lease-from-the-answer': {
      set: { leaseLeft: (_, whole) => whole },
      violates: 'critical sections exclude each other',
    },
    'no-margin': {
      set: { margin: 0 },
      violates: 'critical sections exclude each other',
    },
    'no-expiry': {
      set: { expires: false },
      violates: 'a lock that is held becomes free',
    },
  },
});
