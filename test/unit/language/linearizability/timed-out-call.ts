import { calls, linearizable, register, spec, vocabulary } from '../../../../checker/index.ts';

type Message = { kind: 'write' | 'written' | 'read' } | { kind: 'value'; value: number };
const { role, protocol, step, send } = vocabulary<Message, 'client' | 'server'>();
const client = role<'writing' | 'written' | 'timed out' | 'reading' | number>({
  initial: () => step('writing', send('server', { kind: 'write' })),
  actions: {
    timeOut: (at) => at === 'writing' && step('timed out'),
    read: (at) =>
      (at === 'written' || at === 'timed out') && step('reading', send('server', { kind: 'read' })),
  },
  on: {
    written: (at) => at === 'writing' && step('written'),
    value: (_, { value }) => step(value),
  },
});
const server = role<number>({
  initial: () => 0,
  on: {
    write: (_, { from }) => step(1, send(from, { kind: 'written' })),
    read: (value, { from }) => step(value, send(from, { kind: 'value', value })),
  },
});
const roles = () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } });
const model = calls(protocol({ name: 'timed-out-call', roles }), {
  object: register(0),
  clients: {
    client: {
      invoked: (_, at) =>
        at === 'writing' ? { kind: 'write', value: 1 } : at === 'reading' && { kind: 'read' },
      answered: (_, at) => (at === 'written' ? 'ok' : typeof at === 'number' ? at : undefined),
    },
  },
});

export const timedOutCall = spec(model, {
  about: 'a read follows a write that timed out',
  properties: [linearizable('it is a register', model)],
});
