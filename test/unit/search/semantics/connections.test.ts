import { expect, test } from 'vitest';
import { reachable, type Spec, spec, vocabulary } from '../../../../checker/index.ts';
import { configure } from '../../../../checker/language/spec/configuration.ts';
import { traceToText } from '../../../../checker/output/render/trace-text.ts';
import { checkConfiguration } from '../../../../checker/search/check.ts';
import { expectAgreementOf, searching } from '../../../oracles/reference/agreement.ts';
import { findTrace } from '../trace/search.ts';

type Message = { readonly kind: 'ask' | 'answer' };

const { role, protocol, step, send, sendAll } = vocabulary<Message, 'client' | 'server'>();

/** A client asks at the start. The server remembers in which of its lives it was asked. */
const asking = protocol({
  name: 'asking',
  roles: () => ({
    client: {
      count: 1,
      role: role<'waiting' | 'answered'>({
        initial: ({ all }) => step('waiting', sendAll(all('server'), { kind: 'ask' })),
        on: { answer: () => step('answered') },
      }),
    },
    server: {
      count: 1,
      role: role<{ readonly life: number; readonly askedIn: number }>({
        initial: () => ({ life: 1, askedIn: 0 }),
        durable: 'everything',
        on: {
          ask: (own, { from }) =>
            step({ ...own, askedIn: own.life }, send(from, { kind: 'answer' })),
        },
        recover: (own) => step({ ...own, life: own.life + 1 }),
      }),
    },
  }),
});

const askingSpec = (connections: readonly string[] | 'all'): Spec =>
  spec(asking, {
    about: 'a question to a server that crashes',
    connections,
    faults: { crash: 1, restart: 1 },
    crashing: ['server'],
    properties: [
      reachable('a question outlives its receiver', ({ server }) =>
        server.some(({ askedIn }) => askedIn === 2),
      ),
      reachable('an answer outlives its sender', (_, { inFlight, isUp }) =>
        inFlight.some(({ from, message }) => message.kind === 'answer' && !isUp(from)),
      ),
      reachable(
        'the server was asked, and its answer is lost',
        ({ client, server }, { inFlight }) =>
          inFlight.isEmpty() &&
          client.includes('waiting') &&
          server.every(({ askedIn }) => askedIn > 0),
      ),
    ],
  });

test.each([
  [[], ['reached', 'reached', 'unreachable']],
  [['ask'], ['unreachable', 'reached', 'unreachable']],
  [['answer'], ['reached', 'reached', 'reached']],
  ['all', ['unreachable', 'reached', 'reached']],
] as const)('with connections for %o', async (connections, expected) => {
  const configuration = configure(askingSpec(connections));
  await expectAgreementOf(configuration);
  const { properties } = await checkConfiguration(
    configuration,
    searching('bfs', { keepGoing: true }),
  );
  expect(properties.map(({ status }) => status)).toEqual(expected);
});

test('a trace says in which step a message was lost with its connection', () => {
  const trace = findTrace(
    configure(askingSpec('all')),
    'the server was asked, and its answer is lost',
  );
  expect(traceToText(trace)).toMatchInlineSnapshot(`
    "asking: 2 steps

       1  server  receives ask from client: askedIn 0 → 1
       2  server  crashes: loses answer to client

    Reached: the server was asked, and its answer is lost
      the condition is true with client waiting, server (down) {askedIn 1}, in flight []
    "
  `);
});
