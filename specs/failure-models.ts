import { Set } from 'immutable';
import {
  because,
  each,
  eventually,
  invariant,
  type ProcessId,
  reachable,
  remember,
  type Spec,
  spec,
  weak,
} from '../checker/index.ts';
import { failureModels } from '../models/failure-models.ts';

/** The servers that have done the request, also if they become Byzantine later. */
const observed = remember(failureModels, {
  facts: { done: Set<{ readonly by: ProcessId }>() },
  by: { server: (before, after, by) => ({ done: after.times > before.times && { by } }) },
});

export const failureModelsSpec: Spec = spec(observed, {
  about: 'what a caller can conclude about its request after a crash, a loss or a delay',
  section: '9. Failure models and detection',
  labels: { 'no server does the request twice': 'At-most-once execution' },
  normalRun: 'a message is lost, and the second attempt succeeds',
  properties: [
    invariant(
      'a request that the caller believes done was executed',
      ({ caller }, { history }) => caller.every(({ at }) => at !== 'done') || history.done.size > 0,
    ),
    invariant(
      'no server does the request twice',
      each('server', ({ times }) => times <= 1 || because('it has executed the request twice')),
    ),
    invariant(
      'the caller gets a reply if only one message is lost',
      ({ caller }, { faults }) =>
        caller.every(({ at }) => at !== 'unknown') || faults.crash > 0 || faults.loss > 1,
    ),
    invariant(
      'the caller repeats its request only if something has failed',
      ({ caller }, { faults }) =>
        caller.every(({ attempts }) => attempts <= 1) || faults.loss + faults.crash > 0,
    ),
    // This distinguishes a late reply from a lost one.
    invariant(
      'once the caller has given up, no reply comes',
      ({ caller }, { inFlight }) =>
        caller.every(({ at }) => at !== 'unknown') ||
        inFlight.every(({ message }) => message.kind !== 'done'),
    ),
    eventually(
      'the caller does not wait for ever',
      ({ caller }) => caller.every(({ at }) => at === 'done' || at === 'unknown'),
      { fairness: weak('call', 'deliver', 'tick', 'timer reply') },
    ),

    reachable(
      'a message is lost, and the second attempt succeeds',
      ({ caller, server }, { faults }) =>
        faults.loss === 1 &&
        server.every(({ times }) => times === 1) &&
        caller.every(({ at, attempts }) => at === 'done' && attempts === 2),
    ),
    reachable(
      'the reply is lost, and the caller repeats what is done',
      ({ caller, server }, { inFlight }) =>
        caller.every(({ attempts }) => attempts === 2) &&
        server.every(({ times }) => times === 1) &&
        inFlight.some(({ message }) => message.kind === 'request'),
    ),
    reachable(
      'the caller does not know, and the request was done',
      ({ caller, server }) =>
        caller.every(({ at }) => at === 'unknown') && server.every(({ times }) => times === 1),
    ),
    reachable(
      'the caller does not know, and the request was not done',
      ({ caller, server }) =>
        caller.every(({ at }) => at === 'unknown') && server.every(({ times }) => times === 0),
    ),
    reachable(
      'a server lies, and the caller waits for another',
      ({ caller, server }, { isByzantine }) =>
        caller.some(
          ({ at, confirmedBy }) =>
            at === 'done' && server.some((_, id) => isByzantine(id) && confirmedBy.has(id)),
        ),
    ),
  ],
  synchronous: true,
  scopes: {
    'crash failure': { crash: 1, restart: 1 },
    'omission failure': { loss: 2 },
    'crash and omission failure': { loss: 1, crash: 1, restart: 1 },
    'timing failure': { delay: 1, late: 1 },
    'Byzantine failure': { servers: 3, liars: 1, byzantine: 1 },
  },
  crashing: ['server'],
  spare: { 'server.times': 'no decision depends on it' },
  accept: {
    'unreached-conclusion: inFlight.every in once the caller has given up, no reply comes':
      'no message at all is in flight by then; delay-without-bound shows that the property can fail',
  },
  variants: {
    // The caller is unchanged: in this environment it cannot know the result.
    'delay-without-bound': {
      set: { late: 'unlimited' },
      violates: 'once the caller has given up, no reply comes',
    },
    'one-server-that-lies': {
      set: { byzantine: 1 },
      violates: 'a request that the caller believes done was executed',
    },
    'takes-a-timeout-for-a-failure': {
      set: { repeats: false },
      violates: 'no server does the request twice',
    },
    'server-knows-no-numbers': {
      set: { isNew: true },
      violates: 'no server does the request twice',
    },
    'numbers-in-memory': {
      forgets: { server: ['known'] },
      violates: 'no server does the request twice',
    },
  },
});
