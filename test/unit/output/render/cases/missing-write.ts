/** The faulty step 3 acknowledges a key without storing it. No rule for key steps finds it, so none may pass for the cause. */

import { invariant, spec, vocabulary } from '../../../../../checker/index.ts';

type Message = { kind: 'put' | 'ack'; key: number };
const { role, protocol, step, send } = vocabulary<Message, 'writer' | 'replica'>();

const writer = role({
  initial: () => step({ confirmed: 0, done: false }, send('replica', { kind: 'put', key: 1 })),
  on: {
    ack: (_, { key }) =>
      step(
        { confirmed: key, done: key === 6 },
        key < 6 && send('replica', { kind: 'put', key: key + 1 }),
      ),
  },
});
const replica = role<{ keys: readonly number[] }>({
  initial: () => ({ keys: [] }),
  on: {
    // The mistake: the second key is taken for a duplicate.
    put: ({ keys }, { from, key }) =>
      step({ keys: key === 2 ? keys : [...keys, key] }, send(from, { kind: 'ack', key })),
  },
});
const roles = () => ({ writer: { count: 1, role: writer }, replica: { count: 1, role: replica } });

export const missing = spec(protocol({ name: 'missing-write', roles }), {
  about: 'a replica stores six keys',
  properties: [
    invariant('a finished copy is complete', ({ writer, replica }) =>
      writer.every(({ done }) => !done || replica.every(({ keys }) => keys.length === 6)),
    ),
  ],
});
