import { List } from 'immutable';
import {
  alwaysEventually,
  because,
  each,
  eachStep,
  eventuallyAlways,
  invariant,
  observe,
  reachableStep,
  type Spec,
  spec,
  stepInvariant,
  stepsOf,
  weak,
} from '../checker/index.ts';
import { circuitBreaker, TOO_MANY } from '../models/circuit-breaker.ts';

/** The results of the last calls, without calls that end while the breaker is open. */
const observed = observe(circuitBreaker, {
  initial: List<'success' | 'failure'>(),
  note: {
    breaker(before, after, _, kind) {
      if (before.at === 'open' || after.calls.size >= before.calls.size) return undefined;
      return kind === 'deliver' ? 'success' : 'failure';
    },
  },
  record: (ends, end) => ends.push(end).takeLast(TOO_MANY),
});

const areFailures = (ends: List<string>): boolean =>
  ends.size === TOO_MANY && !ends.includes('success');

const fairness = weak('tick', 'deliver', stepsOf('client'), stepsOf('breaker'));

/** The phases of timers do not matter: clients call in every tick, in any order, and their calls start the breaker's timers. */
export const circuitBreakerSpec: Spec = spec(observed, {
  about: 'a breaker stops calls to a failing service, and closes when it recovers (Nygard)',
  section: '10. Recovery and resilience',
  normalRun: 'a call succeeds while the breaker is half open, and it closes',
  properties: [
    stepInvariant(
      'an open breaker lets no call through',
      eachStep(
        'breaker',
        (before, after) => before.at !== 'open' || after.calls.isSubset(before.calls),
      ),
    ),
    // The properties before and after this one rely on the breaker's own record.
    invariant(
      'the service gets only the calls that the breaker has let through, unless a message is late or repeated',
      ({ breaker }, { inFlight, faults }) =>
        faults.late + faults.duplication > 0 ||
        inFlight.every(
          ({ from, message }) =>
            message.kind !== 'request' ||
            ('client' in message &&
              breaker.get(from)?.calls.some((client) => client === message.client) === true),
        ),
    ),
    invariant(
      'a half open breaker lets one call through',
      each(
        'breaker',
        ({ at, calls }) =>
          at !== 'halfOpen' || calls.size <= 1 || because(`${calls.join(' and ')} are let through`),
      ),
    ),
    stepInvariant(
      'the first call that ends decides whether a half open breaker closes or opens',
      eachStep(
        'breaker',
        (before, after) =>
          before.at !== 'halfOpen' ||
          after.at !== 'halfOpen' ||
          after.calls.size >= before.calls.size,
      ),
    ),
    invariant(
      'several failures in a row open the breaker, and nothing else does',
      ({ breaker }, { history }) =>
        breaker.every(({ at }) => (at !== 'closed') === areFailures(history)),
    ),
    eventuallyAlways(
      'once the service is back, the breaker closes',
      ({ breaker, service }, { isUp }) =>
        breaker.every(({ at }) => at === 'closed') || !service.every((_, id) => isUp(id)),
      { fairness },
    ),
    invariant('every call is answered at most once', ({ client }, { inFlight }) =>
      inFlight.every(
        ({ message, to }) =>
          !['result', 'failure', 'refusal'].includes(message.kind) || client.get(to) === 'waiting',
      ),
    ),
    alwaysEventually(
      'every call is answered',
      each('client', (at) => at === 'idle'),
      { fairness },
    ),

    reachableStep(
      'a call succeeds while the breaker is half open, and it closes',
      eachStep('breaker', (before, after) => before.at === 'halfOpen' && after.at === 'closed'),
    ),
    reachableStep(
      'a call fails while the breaker is half open, and it opens again',
      eachStep('breaker', (before, after) => before.at === 'halfOpen' && after.at === 'open'),
    ),
  ],
  crashing: ['service'],
  synchronous: true,
  scopes: {
    'the service crashes and restarts': { crash: 2, restart: 2 },
    'a reply comes late': { late: 1, crash: 1, restart: 1 },
    'three clients': { clients: 3, crash: 1, restart: 1 },
  },
  variants: {
    'half-open-lets-all-through': {
      set: { mayPass: ({ at }) => at !== 'open' },
      violates: 'a half open breaker lets one call through',
    },
    'takes-late-replies-for-successes': {
      set: { isAwaited: true },
      violates: 'several failures in a row open the breaker, and nothing else does',
    },
    'counts-failures-that-are-over': {
      set: { failuresAfter: (failures, succeeded) => (succeeded ? failures : failures + 1) },
      violates: 'several failures in a row open the breaker, and nothing else does',
    },
  },
});
