import { expect, test } from 'vitest';
import { check } from '../../../../checker/commands/library/check.ts';
import {
  each,
  eventuallyAlways,
  type Spec,
  spec,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';

const { role, protocol, step, send, sendAll, close } = vocabulary<
  { kind: 'dial' | 'accept' },
  'peer'
>();

const peer = role<'none' | 'dialing' | 'open'>({
  initial: () => 'none',
  actions: {
    dial: (at, { peers }) => at === 'none' && step('dialing', sendAll(peers, { kind: 'dial' })),
  },
  on: {
    // Gives up its own dial in favour of the inbound one, without any tie-break.
    dial: (at, { from }) =>
      step('open', at === 'dialing' && close(from), send(from, { kind: 'accept' })),
    accept: (at) => at === 'dialing' && step('open'),
  },
  onDisconnect: (_, { reconnected }) => !reconnected && step('none'),
});

const crossed = spec(
  protocol({ name: 'crossed-dials', roles: () => ({ peer: { count: 2, role: peer } }) }),
  {
    about: 'two peers dial each other, and both yield',
    network: 'fifo',
    connections: 'all',
    equalMessages: 'merged',
    faults: { disconnect: 1 },
    properties: [
      eventuallyAlways(
        'the peers stay connected',
        each('peer', (at) => at === 'open'),
        { fairness: weak('dial', 'deliver') },
      ),
    ],
  },
);

const warningsOf = async (checked: Spec) =>
  (await check(checked)).diagnostics.flatMap(({ code, seen }) =>
    code === 'crossed-dials' ? seen : [],
  );

test('a close of a connection that both peers have opened is a warning', async () => {
  expect(await warningsOf(crossed)).toEqual([
    'peer-1 and peer-2 opened a connection to each other at once, and the close in "receive dial" ended both.',
  ]);
});

test('peers that take turns to dial get no warning', async () => {
  const polite = role<boolean>({
    initial: ({ self, all }) => self === all('peer')[0],
    actions: {
      dial: (hasTurn, { peers }) => hasTurn && step(false, sendAll(peers, { kind: 'dial' })),
    },
    on: { dial: (_, { from }) => [step(true), step(true, close(from))] },
  });
  const model = protocol({ name: 'turns', roles: () => ({ peer: { count: 2, role: polite } }) });
  const turns = spec(model, {
    about: 'turns',
    network: 'fifo',
    connections: 'all',
    properties: [],
  });
  expect(await warningsOf(turns)).toEqual([]);
});
