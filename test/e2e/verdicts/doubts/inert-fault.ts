// A torn checkpoint loses the record, but the spec allows no crash.

import { invariant, reachable, some, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'put' } | { kind: 'stored' },
  'store' | 'client'
>();

const store = role<{ log: number; table: number }>({
  initial: () => ({ log: 0, table: 0 }),
  durable: ['log', 'table'],
  on: { put: (me, { from }) => step({ ...me, log: me.log + 1 }, send(from, { kind: 'stored' })) },
  actions: { checkpoint: ({ log, table }) => log > 0 && step({ log: 0, table: table + log }) },
});
const client = role<'waiting' | 'done'>({
  initial: () => step('waiting', send('store', { kind: 'put' })),
  on: { stored: () => step('done') },
});
const roles = () => ({ store: { count: 1, role: store }, client: { count: 1, role: client } });

export const inertFault = spec(protocol({ name: 'inert-fault', roles }), {
  about: 'a checkpoint survives a torn write',
  faults: { tornWrite: 1, restart: 1 },
  crashing: ['store'],
  properties: [
    invariant(
      'the record is kept',
      ({ client, store }) =>
        client.includes('waiting') || store.every(({ log, table }) => log + table > 0),
    ),
    reachable(
      'it is stored',
      some('client', (at) => at === 'done'),
    ),
  ],
});
