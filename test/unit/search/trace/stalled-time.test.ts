import { expect, test } from 'vitest';
import { each, eventually, type Spec, spec, vocabulary, weak } from '../../../../checker/index.ts';
import { run } from '../../commands/cli/fake-io.ts';

type Message = { readonly kind: 'ask' | 'not yet' };
const { role, protocol, step, send, sendAll, start } = vocabulary<
  Message,
  'worker' | 'coordinator',
  'patience' | 'poll'
>();

/** A worker that asks again and again, and gives up after three ticks. */
const worker = (waits: boolean) =>
  role<'asking' | 'gave up'>({
    initial: ({ all }) =>
      step('asking', sendAll(all('coordinator'), { kind: 'ask' }), start('patience', 3)),
    on: {
      'not yet': (at, { from }) =>
        at === 'asking' && step(at, waits ? start('poll', 1) : send(from, { kind: 'ask' })),
    },
    timers: {
      patience: (at) => at === 'asking' && step('gave up'),
      poll: (at, { all }) =>
        at === 'asking' && step(at, sendAll(all('coordinator'), { kind: 'ask' })),
    },
  });

const coordinator = role<null>({
  initial: () => null,
  on: { ask: (at, { from }) => step(at, send(from, { kind: 'not yet' })) },
});

const polling = protocol({
  name: 'polling',
  parameters: { waits: false },
  roles: ({ waits }) => ({
    worker: { count: 1, role: worker(waits) },
    coordinator: { count: 1, role: coordinator },
  }),
});

const pollingSpec: Spec = spec(polling, {
  about: 'a worker that gives up if there is no decision',
  properties: [
    eventually(
      'the worker gives up',
      each('worker', (at) => at === 'gave up'),
      { fairness: weak('tick', 'deliver', 'timer patience', 'timer poll') },
    ),
  ],
  synchronous: true,
});

test('a poll loop without a timer keeps time from passing, and the counterexample says so', async () => {
  const { code, out } = await run(['check', 'polling'], [pollingSpec]);
  expect(code).toBe(1);
  const text = out.replace(/\s+/g, ' ');
  expect(text).toContain(
    'The execution is fair: deliveries of ask and not yet repeat; time never advances here, because messages are always in flight',
  );
  expect(text).toContain('start a timer of one tick, and send the next message when it is due');
});

test('the remedy helps', async () => {
  const { code, out } = await run(['check', 'polling', '--set', 'waits=true'], [pollingSpec]);
  expect(out).toContain('HOLDS');
  expect(code).toBe(0);
});

test('where time could pass, another reason is left alone', async () => {
  const { out } = await run(['check', 'polling', '--set', 'synchronous=false'], [pollingSpec]);
  expect(out).not.toContain('time never advances here');
});
