import {
  each,
  integer,
  invariant,
  type ProcessId,
  reachable,
  type Spec,
  some,
  somePair,
  spec,
  vocabulary,
} from '../checker/index.ts';

type Message =
  | { readonly kind: 'acquire' | 'close' }
  | { readonly kind: 'granted' | 'write'; readonly token: number };
type Lock = { readonly holder: ProcessId | null; readonly token: number };

const { role, protocol, step, send } = vocabulary<Message, 'lock' | 'storage' | 'client'>();

// The parameter `overtake`, and the action and the message called `close`, are the model's own.
const lock = (overtake: number) =>
  role<Lock>({
    initial: () => ({ holder: null, token: 0 }),
    on: {
      acquire: ({ holder, token }, { from }) =>
        (holder === null || token <= overtake) &&
        step({ holder: from, token: token + 1 }, send(from, { kind: 'granted', token: token + 1 })),
      close: (me, { from }) => me.holder === from && step({ ...me, holder: null }),
    },
    onDisconnect: (me, { peer }) => me.holder === peer && step({ ...me, holder: null }),
  });

const storage = (fencing: boolean) =>
  role<{ readonly writes: readonly number[] }>({
    initial: () => ({ writes: [] }),
    on: {
      write: ({ writes }, { token }) =>
        !(fencing && writes.some((other) => other > token)) && step({ writes: [...writes, token] }),
    },
  });

const client = role<'idle' | 'waiting' | 'holding' | 'done'>({
  initial: () => 'idle',
  actions: {
    ask: (at) => at === 'idle' && step('waiting', send('lock', { kind: 'acquire' })),
    close: (at) => at === 'holding' && step('done', send('lock', { kind: 'close' })),
  },
  on: { granted: (_, { token }) => step('holding', send('storage', { kind: 'write', token })) },
});

const model = protocol({
  name: 'session-lock',
  parameters: { fencing: true, overtake: integer(0, { from: 0, to: 1 }) },
  roles: ({ fencing, overtake }) => ({
    lock: { count: 1, role: lock(overtake) },
    storage: { count: 1, role: storage(fencing) },
    client: { count: 2, role: client },
  }),
});

const IN_ORDER = 'no client writes after its successor';
const ONE_HOLDER = 'one client holds the lock';

export const sessionLockSpec: Spec = spec(model, {
  about: 'a lock that ends with its connection, and a store that checks fencing tokens',
  network: 'fifo',
  connections: 'all',
  faults: { crash: 1 },
  crashing: ['client'],
  properties: [
    invariant(
      IN_ORDER,
      each('storage', ({ writes }) =>
        writes.every((token, index) => token >= (writes[index - 1] ?? 0)),
      ),
    ),
    invariant(ONE_HOLDER, ({ client }) => client.count((at) => at === 'holding') <= 1),
    reachable(
      'both clients write',
      some('storage', ({ writes }) => writes.length === 2),
    ),
    reachable(
      'one client follows the other',
      somePair('client', (one, other) => one === 'done' && other === 'holding'),
    ),
  ],
  variants: {
    'no-fencing': { set: { fencing: false }, violates: IN_ORDER },
    'grants-twice': { set: { overtake: 1 }, violates: ONE_HOLDER },
    'holder-is-cut-off': { set: { disconnect: 1 }, violates: ONE_HOLDER },
  },
});
