/** A store whose checkpoint moves its log to its table, and loses a record if only the empty log is written. */

import {
  integer,
  invariant,
  reachable,
  some,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';

type Message = { kind: 'put'; key: string } | { kind: 'stored' };
type Files = { log: readonly string[]; table: readonly string[] };
const { role, protocol, step, send, sendAll } = vocabulary<Message, 'store' | 'client'>();

const store = role<Files>({
  initial: () => ({ log: [], table: [] }),
  durable: ['log', 'table'],
  on: {
    put: (me, { from, key }) =>
      step({ ...me, log: [...me.log, key] }, send(from, { kind: 'stored' })),
  },
  actions: {
    checkpoint: ({ log, table }) => log.length > 0 && step({ log: [], table: [...table, ...log] }),
  },
});

/** Its state is the number of acknowledgements that it still awaits. */
const client = role<number>({
  initial: ({ all }) => step(all('store').length, sendAll(all('store'), { kind: 'put', key: 'x' })),
  on: { stored: (awaited) => step(awaited - 1) },
});

const model = protocol({
  name: 'store',
  parameters: { mirrors: integer(1, { from: 1, to: 2 }) },
  roles: ({ mirrors }) => ({
    store: { count: mirrors, role: store },
    client: { count: 1, role: client },
  }),
});

export const storeSpec = spec(model, {
  about: 'a store with a log and checkpoints',
  crashing: ['store'],
  properties: [
    invariant(
      'kept',
      ({ client, store }) =>
        !client.includes(0) || store.some(({ log, table }) => [...log, ...table].includes('x')),
    ),
    reachable(
      'a record is acknowledged',
      some('client', (awaited) => awaited === 0),
    ),
  ],
});
