import { each, eventually, spec, vocabulary, weak } from '../../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'hello' }, 'server' | 'client'>();
const server = role({ initial: () => 'alone', on: { hello: () => step('greeted') } });
const client = role({
  initial: () => step('up', send('server', { kind: 'hello' })),
  onDisconnect: (me, { peer }) => step(me, send(peer, { kind: 'hello' })),
});

export const hello = spec(
  protocol({
    name: 'hello',
    roles: () => ({ server: { count: 1, role: server }, client: { count: 1, role: client } }),
  }),
  {
    about: 'a client reconnects forever',
    network: 'fifo',
    connections: 'all',
    equalMessages: 'merged',
    faults: { disconnect: 'unlimited' },
    properties: [
      eventually(
        'greeted',
        each('server', (at) => at === 'greeted'),
        { fairness: weak('deliver') },
      ),
    ],
  },
);
