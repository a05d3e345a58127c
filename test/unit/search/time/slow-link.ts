/** A client that gets a grant over a slow link only if its timeout grows. */

import { anyStep, each, eventually, spec, vocabulary, weak } from '../../../../checker/index.ts';

type Message = { kind: 'ask' | 'grant'; attempt: number };
const { role, protocol, step, send, start, stop } = vocabulary<
  Message,
  'client' | 'server',
  'timeout'
>();

const client = (grows: boolean) =>
  role({
    initial: () =>
      step(
        { attempt: 0, patience: 1, isDone: false },
        send('server', { kind: 'ask', attempt: 0 }),
        start('timeout', 1),
      ),
    timers: {
      timeout: (me) => {
        const next = {
          ...me,
          attempt: (me.attempt + 1) % 8,
          patience: grows ? Math.min(2 * me.patience, 8) : 1,
        };
        return step(
          next,
          send('server', { kind: 'ask', attempt: next.attempt }),
          start('timeout', next.patience),
        );
      },
    },
    on: {
      grant: (me, { attempt }) =>
        attempt === me.attempt && step({ ...me, isDone: true }, stop('timeout')),
    },
  });
const server = role({
  initial: () => 'up',
  on: { ask: (me, { from, attempt }) => step(me, send(from, { kind: 'grant', attempt })) },
});

const model = protocol({
  name: 'slow-link',
  parameters: { grows: true },
  roles: ({ grows }) => ({
    client: { count: 1, role: client(grows) },
    server: { count: 1, role: server },
  }),
});

export const slowLink = spec(model, {
  about: 'a client doubles its timeout, so that a slow link cannot starve it',
  synchronous: true,
  network: 'fifo',
  capacity: 2,
  properties: [
    eventually(
      'it gets a grant',
      each('client', ({ isDone }) => isDone),
      { fairness: weak(anyStep, 'deliver') },
    ),
  ],
});
