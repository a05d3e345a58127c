import { invariant, reachable, rulebook, type Spec, some, spec, vocabulary } from 'holds';

type Message = { readonly kind: 'ask' | 'grant' };
const { role, protocol, step, send } = vocabulary<Message, 'server' | 'client'>();
const rules = rulebook({ maySell: (sold: boolean) => !sold }); // decisions that variants and --mutate replace
const server = role<{ readonly sold: boolean }>({
  initial: () => ({ sold: false }),
  durable: ['sold'], // a crash resets the other fields
  on: { ask: ({ sold }, { from }) => rules.maySell(sold) && step({ sold: true }, send(from, { kind: 'grant' })) },
});
const client = role<'idle' | 'waiting' | 'inside'>({
  initial: () => 'idle',
  actions: { ask: (at) => at === 'idle' && step('waiting', send('server', { kind: 'ask' })) },
  on: { grant: () => step('inside') },
});
const roles = () => ({ server: { count: 1, role: server }, client: { count: 2, role: client } });
export const ticketSpec: Spec = spec(protocol({ name: 'ticket', rules, roles }), {
  about: 'one ticket is sold once',
  properties: [
    invariant('at most one client is inside', ({ client }) => client.count((at) => at === 'inside') <= 1),
    reachable('a client gets in', some('client', (at) => at === 'inside')),
  ],
  faults: { crash: 1, restart: 1 }, // also loss, duplication, partition, pause
  variants: {
    forgetful: { forgets: { server: ['sold'] }, violates: 'at most one client is inside' },
    oversells: { set: { maySell: () => true }, violates: 'at most one client is inside' },
  },
});
