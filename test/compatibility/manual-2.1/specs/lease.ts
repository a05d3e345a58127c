import { invariant, spec, vocabulary } from 'holds';

const { role, protocol, step, send, sendAll, start } =
  vocabulary<{ kind: 'ask' | 'grant' }, 'server' | 'client', 'lease'>();

const server = role<'free' | 'leased'>({
  initial: () => 'free',
  on: {
    ask: (at, { from }) =>
      at === 'free' && step('leased', start('lease', 3), send(from, { kind: 'grant' })),
  },
  timers: { lease: () => step('free') },
});
const client = role<'waiting' | 'granted' | 'expired'>({
  initial: ({ all }) => step('waiting', start('lease', 3), sendAll(all('server'), { kind: 'ask' })),
  on: { grant: (at) => at === 'waiting' && step('granted') },
  timers: { lease: () => step('expired') },
});
const roles = () => ({ server: { count: 1, role: server }, client: { count: 2, role: client } });

export const lease = spec(protocol({ name: 'lease', roles }), {
  about: 'a lease has one holder',
  properties: [
    invariant('one holder', ({ client }, { remaining }) =>
      client.count((at, id) => at === 'granted' && (remaining(id, 'lease') ?? 0) > 0) <= 1),
  ],
  variants: { drifting: { set: { drift: 1 }, violates: 'one holder' } },
});
