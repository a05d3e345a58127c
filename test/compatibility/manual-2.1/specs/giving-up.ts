import { calls, linearizable, register, spec, vocabulary } from 'holds';

type Message = { kind: 'write' | 'written' | 'read' | 'takeOver' } | { kind: 'value'; value: number };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'client' | 'server'>();
const read = () => step('reading' as const, send('server', { kind: 'read' }));

const client = role<'spare' | 'writing' | 'gave up' | 'reading' | number>({
  initial: ({ self, all }) => (self === all('client')[0] ? step('writing', send('server', { kind: 'write' })) : 'spare'),
  actions: { timeOut: (at, { peers }) => at === 'writing' && step('gave up', sendAll(peers, { kind: 'takeOver' })) },
  on: { written: (at) => at === 'writing' && read(), takeOver: read, value: (_, { value }) => step(value) },
});
const server = role<number>({
  initial: () => 0,
  on: {
    write: (_, { from }) => step(1, send(from, { kind: 'written' })),
    read: (value, { from }) => step(value, send(from, { kind: 'value', value })),
  },
});
const roles = () => ({ client: { count: 2, role: client }, server: { count: 1, role: server } });
const model = calls(protocol({ name: 'giving-up', roles }), {
  object: register(0),
  clients: {
    client: {
      invoked: (_, at) => (at === 'writing' ? { kind: 'write', value: 1 } : at === 'reading' && { kind: 'read' }),
      answered: (was, at) => (typeof at === 'number' ? at : was === 'writing' && at === 'reading' ? 'ok' : undefined),
    },
  },
});

export const givingUp = spec(model, { about: 'a write times out', properties: [linearizable('it is a register', model)] });
