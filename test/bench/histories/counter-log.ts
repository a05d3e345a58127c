/** Three clients draw numbers from a server forever, so that a log of any length has no repeated state. */

import { invariant, logOf, spec, vocabulary } from '../../../checker/index.ts';

type Message = { readonly kind: 'draw' } | { readonly kind: 'drawn'; readonly number: number };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'server' | 'client'>();

const server = role({
  initial: () => ({ last: 0 }),
  on: {
    draw: ({ last }, { from }) =>
      step({ last: last + 1 }, send(from, { kind: 'drawn', number: last + 1 })),
  },
});

const client = role<{ readonly number: number; readonly isWaiting: boolean }>({
  initial: () => ({ number: 0, isWaiting: false }),
  actions: {
    ask: ({ number, isWaiting }, { all }) =>
      !isWaiting && step({ number, isWaiting: true }, sendAll(all('server'), { kind: 'draw' })),
  },
  on: { drawn: (_, { number }) => step({ number, isWaiting: false }) },
});

const model = protocol({
  name: 'numbers',
  roles: () => ({ server: { count: 1, role: server }, client: { count: 3, role: client } }),
});

const numbers = spec(model, {
  about: 'clients draw rising numbers',
  properties: [
    invariant('no client is ahead of the server', ({ server, client }) =>
      client.every(({ number }) => server.some(({ last }) => number <= last)),
    ),
  ],
});

export const counterLog = logOf(model, numbers, {
  state: { server: (state) => state, client: (state) => state },
  message: (message, { from, to }) => ({ ...message, from, to }),
});
