import { invariant, spec, vocabulary } from 'holds';

const { role, protocol, step, send } = vocabulary<{ kind: 'save' | 'saved' }, 'client' | 'server'>();

const client = role<'waiting' | 'done'>({
  initial: () => 'waiting',
  actions: { retry: (at) => at === 'waiting' && step(at, send('server', { kind: 'save' })) },
  on: { saved: () => step('done') },
});
const server = role<boolean>({
  initial: () => false,
  on: { save: (_, { from }) => step(true, send(from, { kind: 'saved' })) },
});
const roles = () => ({ client: { count: 1, role: client }, server: { count: 1, role: server } });

export const retrySpec = spec(protocol({ name: 'retry', roles }), {
  about: 'a client retries until its write is saved',
  equalMessages: 'merged',
  properties: [invariant('done means saved', ({ client, server }) => !client.includes('done') || server.includes(true))],
});
