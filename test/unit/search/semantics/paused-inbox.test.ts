import { expect, test } from 'vitest';
import {
  atMostOverall,
  each,
  reachable,
  type Spec,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import type { Transition } from '../../../../checker/search/semantics/transition.ts';
import {
  followTransitions,
  initialExecutions,
  lastStateOf,
} from '../../../../checker/search/trace/execution.ts';
import { replayTrace } from '../../../../checker/search/trace/replay.ts';
import { expectAgreementOf, searching } from '../../../oracles/reference/agreement.ts';
import { findTrace } from '../trace/search.ts';

const { role, protocol, step, send, sendAll, start } = vocabulary<
  { readonly kind: 'ask' | 'answer' },
  'client' | 'server',
  'patience'
>();

const client = role<'idle' | 'waiting' | 'impatient' | 'answered' | 'answered late'>({
  initial: () => 'idle',
  actions: {
    ask: (at, { all }) =>
      at === 'idle' &&
      step('waiting', sendAll(all('server'), { kind: 'ask' }), start('patience', 1)),
  },
  on: { answer: (at) => step(at === 'impatient' ? 'answered late' : 'answered') },
  timers: { patience: (at) => at === 'waiting' && step('impatient') },
});

const server = role<number>({
  initial: () => 0,
  on: { ask: (count, { from }) => step(count + 1, send(from, { kind: 'answer' })) },
});

const asking = protocol({
  name: 'asking',
  roles: () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } }),
});

const LATE = 'the answer is read after the pause';

const askingSpec: Spec = spec(asking, {
  about: 'a process that was paused across a tick finds the answer that came meanwhile',
  properties: [
    reachable(
      LATE,
      each('client', (at) => at === 'answered late'),
    ),
  ],
  faults: { pause: 1, partition: 0 },
  pausing: ['client'],
  synchronous: true,
});

test('messages to a paused process wait for it, also while a tick passes', async () => {
  const configuration = configure(askingSpec);
  await expectAgreementOf(configuration);
  const { properties } = await checkConfiguration(configuration, searching('bfs'));
  expect(properties).toMatchObject([{ status: 'reached', path: { steps: { length: 7 } } }]);
});

/** The messages that wait for the client after the last of some transitions. */
function waiting(...last: readonly Transition[]): number {
  const configuration = configure(askingSpec, { set: { partition: 1 } });
  const transitions: readonly Transition[] = [
    { kind: 'act', process: 'client', action: 'ask' },
    { kind: 'deliver', process: 'server', from: 'client', message: { kind: 'ask' } },
    { kind: 'pause', process: 'client' },
    ...last,
  ];
  const runs = followTransitions(
    configuration,
    initialExecutions(configuration),
    transitions,
    () => true,
  );
  if ('obstacle' in runs) throw new Error(runs.obstacle);
  return runs[0]!.system.view(lastStateOf(runs[0]!)).inFlight.length;
}

test('a tick drops those that a partition blocks', async () => {
  const partition = { kind: 'partition', away: ['client'], links: 'both' } as const;
  expect(waiting({ kind: 'tick' })).toBe(1);
  expect(waiting(partition)).toBe(1);
  expect(waiting(partition, { kind: 'tick' })).toBe(0);
  await expectAgreementOf(configure(askingSpec, { set: { partition: 1 } }));
});

/** A partition never cuts off the client while it is up, so only a tick during its pause can take the answer. */
const cutOffSpec: Spec = spec(asking, {
  name: 'cut-off',
  about: 'an answer that a partition keeps from a paused client',
  properties: [
    reachable(
      'the answer is lost',
      ({ client, server }, { inFlight }) =>
        inFlight.isEmpty() &&
        server.every((count) => count === 1) &&
        client.every((at) => at === 'waiting'),
    ),
  ],
  bounds: {
    cutOffWhileUp: atMostOverall(0, ({ client, server }, { isCut, isPaused }) =>
      client.count((_, id) => !isPaused(id) && server.some((_, from) => isCut(from, id))),
    ),
  },
  faults: { pause: 1, partition: 1 },
  pausing: ['client'],
  synchronous: true,
});

test.each(['fast', 'reference'] as const)('the same in the engine %s', async (engine) => {
  const { properties } = await checkConfiguration(
    configure(cutOffSpec),
    searching('bfs', { engine }),
  );
  expect(properties).toMatchObject([{ status: 'reached', path: { steps: { length: 5 } } }]);
});

test('a trace in which a tick dropped them does not replay', () => {
  const configuration = configure(askingSpec);
  const trace = findTrace(configuration, LATE);
  const old = {
    ...trace,
    steps: trace.steps.filter(({ transition }) => transition.kind !== 'deliver'),
  };
  expect(replayTrace(old, configuration).verdict).toBe('differs');
});
