import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import { each, eventually, invariant, spec, vocabulary, weak } from '../../../../checker/index.ts';
import { checkCommand } from '../../commands/cli/fake-io.ts';
import { searchSpec } from '../search-spec.ts';

const { role, protocol, step, send, close } = vocabulary<
  { kind: 'request' | 'reply' },
  'client' | 'server'
>();
const ask = () => step<string>('waiting', send('server', { kind: 'request' }));
const client = role<string>({
  initial: ask,
  on: { reply: () => step('done') },
  onDisconnect: (at) => at === 'waiting' && ask(),
});
const server = role<null>({
  initial: () => null,
  on: { request: (me, { from }) => step(me, send(from, { kind: 'reply' })) },
});

const resend = spec(
  protocol({
    name: 'resend',
    roles: () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } }),
  }),
  {
    about: 'one request on each connection, repeated after a break',
    network: 'fifo',
    connections: 'all',
    capacity: 1,
    faults: { disconnect: 1 },
    properties: [
      eventually(
        'the client gets its reply',
        each('client', (at) => at === 'done'),
        { fairness: weak('deliver') },
      ),
    ],
  },
);

test('the messages of a broken connection leave room on the next one', async () => {
  expect((await check(resend)).verdict).toBe('HOLDS');
});

test.each(['fast', 'reference'] as const)(
  'closed connections do too, but cannot pile up in the %s engine',
  async (engine) => {
    const closing = role<null>({
      initial: () => null,
      actions: { ask: (me) => step(me, send('server', { kind: 'request' }), close('server')) },
    });
    const model = protocol({
      name: 'closing',
      roles: () => ({ client: { count: 1, role: closing }, server: { count: 1, role: server } }),
    });
    const endless = spec(model, {
      about: 'requests without end',
      network: 'fifo',
      connections: 'all',
      capacity: 1,
      properties: [],
    });
    // No, one or two closed connections wait with a request.
    expect(await searchSpec(endless, { engine, limits: { states: 9 } })).toMatchObject({
      complete: true,
      states: 3,
    });
  },
);

test('a trace blames the capacity, although a closed connection has an equal message', async () => {
  const counting = role<number>({
    initial: () => 0,
    actions: {
      ask: (count) => step(count + 1, close('server'), send('server', { kind: 'request' })),
    },
  });
  const model = protocol({
    name: 'counting',
    roles: () => ({ client: { count: 1, role: counting }, server: { count: 1, role: server } }),
  });
  const thrice = spec(model, {
    about: 'three requests',
    network: 'fifo',
    connections: 'all',
    capacity: 1,
    properties: [
      invariant(
        'at most two',
        each('client', (count) => count < 3),
      ),
    ],
  });
  expect((await checkCommand(thrice)).text).toContain('dropped by a full channel');
});
