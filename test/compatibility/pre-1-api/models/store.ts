import { integer, type ProcessId, vocabulary } from '../checker/index.ts';

type Message =
  | { readonly kind: 'write'; readonly value: number }
  | { readonly kind: 'read' | 'written' }
  | { readonly kind: 'value'; readonly value: number };

export interface Client {
  readonly asks: 'read' | 'write' | null;
  /** The last answer. */
  readonly value: number | null;
  readonly calls: number;
}

const { role, protocol, step, send } = vocabulary<Message, 'store' | 'client'>();

const client = (calls: number) => {
  const ask = (before: Client, asks: 'read' | 'write', store: ProcessId | undefined) =>
    before.asks === null &&
    before.calls < calls &&
    store !== undefined &&
    step<Client>(
      { asks, value: null, calls: before.calls + 1 },
      send(store, asks === 'read' ? { kind: 'read' } : { kind: 'write', value: 1 }),
    );
  return role<Client>({
    initial: () => ({ asks: null, value: null, calls: 0 }),
    actions: {
      read: (before, { all }) => ask(before, 'read', all('store')[0]),
      write: (before, { all }) => ask(before, 'write', all('store')[0]),
    },
    on: {
      written: (before) => step<Client>({ ...before, asks: null }),
      value: (before, { value }) => step<Client>({ ...before, asks: null, value }),
    },
  });
};

const store = (forgets: boolean) =>
  role<number>({
    initial: () => 0,
    on: {
      write: (before, { from, value }) =>
        step(forgets ? before : value, send(from, { kind: 'written' })),
      read: (before, { from }) => step(before, send(from, { kind: 'value', value: before })),
    },
  });

export const numberStore = protocol({
  name: 'store',
  parameters: { clients: integer(2, { from: 1, to: 3 }), forgets: false },
  roles: ({ clients, forgets }) => ({
    store: { count: 1, role: store(forgets) },
    client: { count: clients, symmetric: true, role: client(2) },
  }),
});
