import {
  integer,
  invariant,
  reachable,
  type Spec,
  some,
  spec,
  vocabulary,
} from '../checker/index.ts';

type Message =
  | { readonly kind: 'put' | 'stored'; readonly key: number }
  | { readonly kind: 'disconnect' };
type Store = { readonly log: readonly number[]; readonly table: readonly number[] };
type Client = {
  readonly sent: number;
  readonly stored: readonly number[];
  readonly disconnects: number;
};

const { role, protocol, step, send } = vocabulary<Message, 'store' | 'client'>();

// The parameter, the action and the message called `disconnect` are the model's own.
const store = role<Store>({
  initial: () => ({ log: [], table: [] }),
  durable: ['log', 'table'],
  on: {
    put: (me, { from, key }) =>
      step({ ...me, log: [...me.log, key] }, send(from, { kind: 'stored', key })),
    disconnect: ({ log, table }) => step({ log: [], table: [...table, ...log] }),
  },
});

const client = (keys: number, disconnect: number) =>
  role<Client>({
    initial: () => ({ sent: 0, stored: [], disconnects: 0 }),
    actions: {
      put: (me) =>
        me.sent < keys &&
        step({ ...me, sent: me.sent + 1 }, send('store', { kind: 'put', key: me.sent })),
      disconnect: (me) =>
        me.disconnects < disconnect &&
        step({ ...me, disconnects: me.disconnects + 1 }, send('store', { kind: 'disconnect' })),
    },
    on: { stored: (me, { key }) => step({ ...me, stored: [...me.stored, key] }) },
  });

const model = protocol({
  name: 'store',
  parameters: { keys: integer(2, { from: 1, to: 7 }), disconnect: integer(1, { from: 0, to: 2 }) },
  roles: ({ keys, disconnect }) => ({
    store: { count: 1, role: store },
    client: { count: 1, role: client(keys, disconnect) },
  }),
});

const KEPT = 'acknowledged records are kept';

export const storeSpec: Spec = spec(model, {
  about: 'a store moves its log into a table when its client leaves',
  network: 'fifo',
  connections: 'all',
  faults: { crash: 1, restart: 1, tornWrite: 1 },
  crashing: ['store'],
  writeOrder: { store: ['table', 'log'] },
  properties: [
    invariant(KEPT, ({ client, store }) =>
      client.every(({ stored }) =>
        stored.every((key) => store.every(({ log, table }) => [...log, ...table].includes(key))),
      ),
    ),
    reachable(
      'a record is acknowledged',
      some('client', ({ stored }) => stored.length > 0),
    ),
  ],
  variants: {
    'truncates-first': { writeOrder: { store: ['log', 'table'] }, violates: KEPT },
    'loses-its-disk': { set: { diskLoss: 1 }, violates: KEPT },
  },
});
