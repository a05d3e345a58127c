// A correct lock server builds both replies first. With one client it never refuses, so one reply is never sent.

import { integer, invariant, reachable, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'lock' | 'granted' | 'refused' },
  'client' | 'server'
>();
const server = role({
  initial: () => false,
  on: {
    lock: (isHeld, { from }) => {
      const grant = send(from, { kind: 'granted' });
      const refuse = send(from, { kind: 'refused' });
      return step(true, isHeld ? refuse : grant);
    },
  },
});
const client = role<'idle' | 'waiting' | 'inside' | 'left'>({
  initial: () => 'idle',
  actions: { lock: (at) => at === 'idle' && step('waiting', send('server', { kind: 'lock' })) },
  on: { granted: () => step('inside'), refused: () => step('left') },
});
const model = protocol({
  name: 'try-lock',
  parameters: { clients: integer(2, { from: 1, to: 4 }) },
  roles: ({ clients }) => ({
    server: { count: 1, role: server },
    client: { count: clients, role: client, symmetric: true },
  }),
});

export const messageBuiltInAdvance = spec(model, {
  about: 'one client is inside',
  properties: [
    invariant('exclusion', ({ client }) => client.count((at) => at === 'inside') <= 1),
    reachable('inside', ({ client }) => client.includes('inside')),
  ],
});
