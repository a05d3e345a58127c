// A break loses a greeting, and the client polls forever.
import { each, eventually, spec, vocabulary, weak } from '../../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'hello' | 'poll' | 'no' | 'yes' },
  'client' | 'server'
>();
const client = role({
  initial: () => 'new',
  actions: {
    greet: (at) =>
      at === 'new' &&
      step('polling', send('server', { kind: 'hello' }), send('server', { kind: 'poll' })),
  },
  on: { no: (at) => step(at, send('server', { kind: 'poll' })), yes: () => step('done') },
  onDisconnect: (at) => step(at, send('server', { kind: 'poll' })),
});
const server = role({
  initial: () => false,
  on: {
    hello: () => step(true),
    poll: (knows, { from }) => step(knows, send(from, { kind: knows ? 'yes' : 'no' })),
  },
});
const roles = () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } });

export const lostGreeting = spec(protocol({ name: 'lost-message-in-loop', roles }), {
  about: 'a greeting is not repeated',
  network: 'fifo',
  connections: 'all',
  faults: { disconnect: 1 },
  properties: [
    eventually(
      'done',
      each('client', (at) => at === 'done'),
      { fairness: weak('greet', 'deliver') },
    ),
  ],
});
