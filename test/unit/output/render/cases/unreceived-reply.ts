/** The bank refuses a payment and debits it anyway. Only the reply, which never arrives, shows the refusal. */

import { each, invariant, spec, vocabulary } from '../../../../../checker/index.ts';

type Message = { kind: 'pay'; amount: number } | { kind: 'reply'; ok: boolean };
const { role, protocol, step, send } = vocabulary<Message, 'bank' | 'client'>();

const bank = role({
  initial: () => ({ balance: 5 }),
  on: {
    pay: ({ balance }, { from, amount }) =>
      step({ balance: balance - amount }, send(from, { kind: 'reply', ok: amount <= balance })),
  },
});
const client = role<'waiting' | 'done'>({
  initial: () => step('waiting', send('bank', { kind: 'pay', amount: 7 })),
  on: { reply: () => step('done') },
});
const roles = () => ({ bank: { count: 1, role: bank }, client: { count: 1, role: client } });

export const reply = spec(protocol({ name: 'unreceived-reply', roles }), {
  about: 'a bank refuses an overdraft',
  properties: [
    invariant(
      'no overdraft',
      each('bank', ({ balance }) => balance >= 0),
    ),
  ],
});
