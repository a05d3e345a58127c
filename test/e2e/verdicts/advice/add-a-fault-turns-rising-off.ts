// The storage keeps its fencing token in memory, which a crash shows only while the tokens can keep rising.

import {
  eachStep,
  type Rising,
  rising,
  spec,
  stepInvariant,
  vocabulary,
} from '../../../../checker/index.ts';

const Token = rising('token');
type Token = Rising<'token'>;
type Message = { kind: 'grant' | 'write'; token: Token };
const { role, protocol, step, send } = vocabulary<Message, 'issuer' | 'worker' | 'storage'>();

const issuer = role<{ next: Token }>({
  initial: () => ({ next: Token.first.next }),
  durable: 'everything',
  actions: {
    grant: ({ next }) => step({ next: next.next }, send('worker', { kind: 'grant', token: next })),
  },
});
const worker = role<null>({
  initial: () => null,
  on: { grant: (me, { token }) => step(me, send('storage', { kind: 'write', token })) },
});
// The bug: the fence is not on disk.
const storage = role({
  initial: () => ({ fence: Token.none, writer: Token.none }),
  durable: ['writer'],
  on: { write: ({ fence }, { token }) => token >= fence && step({ fence: token, writer: token }) },
});
const roles = () => ({
  issuer: { count: 1, role: issuer },
  worker: { count: 1, role: worker },
  storage: { count: 1, role: storage },
});

export const addAFaultTurnsRisingOff = spec(protocol({ name: 'volatile-fence', roles }), {
  about: 'storage refuses old tokens',
  rising: { token: 2 },
  properties: [
    stepInvariant(
      'no write follows a newer one',
      eachStep('storage', (before, after) => after.writer >= before.writer),
    ),
  ],
});
