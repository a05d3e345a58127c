import { each, invariant, reachable, type Spec, some, spec, vocabulary } from '../checker/index.ts';

type Message = { readonly kind: 'write'; readonly version: number };
type Server = { readonly applied: readonly number[] };

const { role, protocol, step, send, close } = vocabulary<Message, 'server' | 'client'>();

const write = (version: number) => send('server', { kind: 'write', version });

const server = role<Server>({
  initial: () => ({ applied: [] }),
  on: { write: ({ applied }, { version }) => step({ applied: [...applied, version] }) },
});

const client = (isEager: boolean) =>
  role<'new' | 'connected' | 'reconnected'>({
    initial: () => 'new',
    actions: {
      connect: (at) =>
        at === 'new' && step('connected', write(1), write(2), isEager ? [write(3)] : []),
      reconnect: (at) =>
        at === 'connected' && step('reconnected', close('server'), write(isEager ? 4 : 3)),
    },
  });

const model = protocol({
  name: 'reconnect',
  parameters: { isEager: false },
  roles: ({ isEager }) => ({
    server: { count: 1, role: server },
    client: { count: 1, role: client(isEager) },
  }),
});

const IN_ORDER = 'writes are applied in order, without a gap';

export const reconnectSpec: Spec = spec(model, {
  about: 'a client replaces its connection between two writes',
  network: 'fifo',
  connections: 'all',
  capacity: 2,
  properties: [
    invariant(
      IN_ORDER,
      each('server', ({ applied }) => applied.every((version, index) => version === index + 1)),
    ),
    reachable(
      'all writes are applied',
      some('server', ({ applied }) => applied.length === 3),
    ),
  ],
  normalRun: 'all writes are applied',
  variants: {
    overtaken: { set: { overtake: 1 }, violates: IN_ORDER },
    'full-channel': { set: { isEager: true }, violates: IN_ORDER },
    'broken-connection': { set: { disconnect: 1 }, violates: IN_ORDER },
  },
});
