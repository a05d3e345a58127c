import { eachStep, type ProcessId, spec, stepInvariant, vocabulary } from 'holds';

type Message = { kind: 'acquire' } | { kind: 'granted' | 'write'; token: number };

const { role, protocol, step, send } = vocabulary<Message, 'lock' | 'store' | 'client'>();

const lock = role<{ holder: ProcessId | null; token: number }>({
  initial: () => ({ holder: null, token: 0 }),
  on: {
    acquire: ({ holder, token }, { from }) =>
      holder === null && step({ holder: from, token: token + 1 }, send(from, { kind: 'granted', token: token + 1 })),
  },
  onDisconnect: (me, { peer }) => me.holder === peer && step({ ...me, holder: null }),
});

const store = role<{ writer: number }>({
  initial: () => ({ writer: 0 }),
  on: { write: ({ writer }, { token }) => token >= writer && step({ writer: token }) },
});

const client = role<'waiting' | 'holding'>({
  initial: () => step('waiting', send('lock', { kind: 'acquire' })),
  on: { granted: (_, { token }) => step('holding', send('store', { kind: 'write', token })) },
});

const model = protocol({
  name: 'session-lock',
  roles: () => ({ lock: { count: 1, role: lock }, store: { count: 1, role: store }, client: { count: 2, role: client } }),
});

export const sessionLockSpec = spec(model, {
  about: 'a lock that is released when its holder crashes',
  network: 'fifo',
  connections: 'all',
  faults: { crash: 1 },
  crashing: ['client'],
  properties: [
    stepInvariant('nobody writes after its successor', eachStep('store', (before, after) => after.writer >= before.writer)),
  ],
});
