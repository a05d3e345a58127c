import {
  each,
  eventually,
  integer,
  invariant,
  reachable,
  type Spec,
  some,
  spec,
  vocabulary,
  weak,
} from '../checker/index.ts';

type Message = { readonly kind: 'chunk'; readonly index: number };
type Server = { readonly stored: readonly number[]; readonly isComplete: boolean };

const { role, protocol, step, send } = vocabulary<Message, 'server' | 'client'>();

const server = (chunks: number, checksIndex: boolean) =>
  role<Server>({
    initial: () => ({ stored: [], isComplete: false }),
    on: {
      chunk: ({ stored }, { index }) =>
        (!checksIndex || index === stored.length) &&
        step({ stored: [...stored, index], isComplete: index === chunks - 1 }),
    },
  });

const client = (chunks: number, resends: boolean) =>
  role<{ readonly sent: number }>({
    initial: () => ({ sent: 0 }),
    actions: {
      upload: ({ sent }) =>
        sent < chunks && step({ sent: sent + 1 }, send('server', { kind: 'chunk', index: sent })),
    },
    onDisconnect: ({ sent }) => step({ sent: resends ? 0 : sent }),
  });

const model = protocol({
  name: 'upload',
  parameters: { chunks: integer(3, { from: 1, to: 8 }), resends: true, checksIndex: true },
  roles: ({ chunks, resends, checksIndex }) => ({
    server: { count: 1, role: server(chunks, checksIndex) },
    client: { count: 1, role: client(chunks, resends) },
  }),
});

const IN_ORDER = 'chunks are stored in order';
const COMPLETES = 'the upload completes';

export const uploadSpec: Spec = spec(model, {
  about: 'a client starts its upload again when its connection breaks',
  network: 'fifo',
  connections: 'all',
  faults: { disconnect: 1 },
  properties: [
    invariant(
      IN_ORDER,
      each('server', ({ stored }) => stored.every((chunk, index) => chunk === index)),
    ),
    eventually(
      COMPLETES,
      each('server', ({ isComplete }) => isComplete),
      { fairness: weak('upload', 'deliver') },
    ),
    reachable(
      'a file is stored',
      some('server', ({ isComplete }) => isComplete),
    ),
  ],
  normalRun: 'a file is stored',
  variants: {
    'never-resends': { set: { resends: false }, violates: COMPLETES },
    'stores-any-chunk': { set: { checksIndex: false }, violates: IN_ORDER },
  },
});
