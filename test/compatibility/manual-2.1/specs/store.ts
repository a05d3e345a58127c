import { each, invariant, reachable, some, spec, vocabulary } from 'holds';

type Message = { kind: 'put'; key: string } | { kind: 'stored' };
type Store = { log: readonly string[]; table: readonly string[] };

const { role, protocol, step, send } = vocabulary<Message, 'store' | 'client'>();

const store = role<Store>({
  initial: () => ({ log: [], table: [] }),
  durable: ['log', 'table'],
  recover: ({ log, table }) => step({ table, log: log.filter((key) => !table.includes(key)) }),
  on: {
    put: (me, { from, key }) =>
      step({ ...me, log: [...me.log, key] }, send(from, { kind: 'stored' })),
  },
  actions: {
    checkpoint: ({ log, table }) => log.length > 0 && step({ log: [], table: [...table, ...log] }),
  },
});

const client = role<'waiting' | 'done'>({
  initial: () => step('waiting', send('store', { kind: 'put', key: 'x' })),
  on: { stored: () => step('done') },
});

const model = protocol({
  name: 'store',
  roles: () => ({ store: { count: 1, role: store }, client: { count: 1, role: client } }),
});

export const storeSpec = spec(model, {
  about: 'a store with a log and checkpoints',
  faults: { crash: 1, restart: 1, tornWrite: 1 },
  crashing: ['store'],
  writeOrder: { store: ['table', 'log'] },
  variants: {
    'truncates-first': {
      writeOrder: { store: ['log', 'table'] },
      violates: 'acknowledged records are kept',
    },
  },
  properties: [
    invariant('no record is stored twice', each('store', ({ table }) => table.length <= 1)),
    invariant(
      'acknowledged records are kept',
      ({ client, store }) =>
        client.includes('waiting') || store.every(({ log, table }) => [...log, ...table].includes('x')),
    ),
    reachable('a record is acknowledged', some('client', (at) => at === 'done')),
  ],
});
