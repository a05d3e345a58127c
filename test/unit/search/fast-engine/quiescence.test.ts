import { types } from 'node:util';
import { List } from 'immutable';
import { expect, test } from 'vitest';
import {
  behaviour,
  invariant,
  refines,
  type Spec,
  spec,
  system,
  vocabulary,
} from '../../../../checker/index.ts';
import { isWatched } from '../../../../checker/language/purity/watched-run.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { ProcessId } from '../../../../checker/language/values/process-id.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { fastEngine } from '../../../../checker/search/fast-engine/index.ts';
import { searching } from '../../../oracles/reference/agreement.ts';

const { role, protocol, step, sendAll } = vocabulary<{ readonly kind: 'update' }, 'teller'>();

/** Broadcasts once and ignores all messages, so that later transitions change no local state. */
const teller = role<'silent' | 'told'>({
  initial: () => 'silent',
  actions: {
    tell: (at, { peers }) => at === 'silent' && step('told', sendAll(peers, { kind: 'update' })),
  },
});

const tellers = protocol({
  name: 'tellers',
  parameters: {},
  roles: () => ({ teller: { count: 2, role: teller } }),
});

const faults = { loss: 1, duplication: 1 };

const lossless: Spec = spec(tellers, {
  about: 'an invariant of the faults so far',
  faults,
  properties: [invariant('nothing is lost', (_, { faults }) => faults.loss === 0)],
});

const uncrowded: Spec = spec(tellers, {
  about: 'an invariant of the messages in flight',
  faults,
  properties: [invariant('few messages are in flight', (_, { inFlight }) => inFlight.size < 3)],
});

const settled: Spec = spec(tellers, {
  about: 'an invariant of quiet states',
  faults,
  properties: [
    invariant(
      'nobody has told when all is quiet',
      ({ teller }, { inFlight }) => !inFlight.isEmpty() || teller.every((at) => at === 'silent'),
    ),
  ],
});

test.each([
  ['the faults so far', lossless, 2],
  ['the messages in flight', uncrowded, 3],
  ['whether anything is in flight', settled, 2],
])(
  'a transition that leaves all local states as they are can violate an invariant of %s',
  async (_, one, steps) => {
    const { properties } = await checkConfiguration(configure(one), searching('bfs'));
    expect(properties).toMatchObject([{ status: 'violated', path: { steps: { length: steps } } }]);
  },
);

const unpaused: Spec = spec(tellers, {
  about: 'an invariant of a condition',
  faults: { pause: 1 },
  properties: [
    invariant('nobody is paused', ({ teller }, { isPaused }) =>
      teller.every((_, id) => !isPaused(id)),
    ),
  ],
});

test('states in which only the condition of a process has changed are checked', async () => {
  const { properties } = await checkConfiguration(configure(unpaused), searching('bfs'));
  expect(properties).toMatchObject([{ status: 'violated', path: { steps: { length: 1 } } }]);
});

test('a property that asks whether messages are in flight is not evaluated again for each set of messages', async () => {
  let runs = 0;
  const peaceful: Spec = spec(tellers, {
    about: 'an invariant of quiet states',
    faults: { loss: 4, duplication: 8 },
    properties: [
      invariant('when all is quiet, all are there', ({ teller }, { inFlight }) => {
        runs++;
        return !inFlight.isEmpty() || teller.size === 2;
      }),
    ],
  });
  const { states } = await checkConfiguration(configure(peaceful), searching('bfs'));
  expect(runs).toBeLessThan(states / 10);
});

test('an abstract state contains the messages in flight, not the object that records how they are read', async () => {
  const seen: boolean[] = [];
  const [one, other] = ProcessId.forRole('teller', 2);
  const network = system({
    name: 'network',
    define: () =>
      behaviour(
        { messages: List<unknown>() },
        {
          send: ({ messages }) =>
            messages.isEmpty() &&
            [
              [one, other],
              [other, one],
            ].map(([from, to]) => ({
              messages: List([{ from, to, message: { kind: 'update' } }]),
            })),
          lose({ messages }) {
            // One run of each purity test watches its input through proxies of its own.
            if (!isWatched()) seen.push(types.isProxy(messages));
            return { messages: messages.pop() };
          },
        },
      ),
  });
  const refining: Spec = spec(tellers, {
    about: 'a refinement whose abstract states are the messages in flight',
    faults: { loss: 1 },
    properties: [
      refines('at most one message is in flight', network, {
        map: (_, { inFlight }) => ({ messages: inFlight.size < 2 ? inFlight : List() }),
      }),
    ],
  });
  // The search alone: after it `check` calls the functions on values that record unknown fields.
  const { decisions } = await fastEngine.explore(configure(refining), searching('bfs'));
  expect(decisions).toEqual([{ kind: 'nothing' }]);
  expect(new Set(seen)).toEqual(new Set([false]));
});
