import { List } from 'immutable';
import { rulebook, vocabulary } from 'holds';

type Message = { readonly kind: 'pay' | 'paid'; readonly payment: number };
const { role, protocol, step, send, start, stop } = vocabulary<Message, 'client' | 'bank', 'retry'>();
const request = (paid: number) => send('bank', { kind: 'pay', payment: paid + 1 });

const rules = rulebook({
  /** The bank records a payment once, however many requests arrive. */
  isNew: (payment: number, ledger: List<number>) => !ledger.includes(payment),
  /** The reply to an earlier payment may arrive late. */
  isExpected: (payment: number, paid: number) => payment === paid + 1,
});

/** Makes one payment at a time, and waits for each reply. */
const client = role({
  initial: () => ({ paid: 0, isWaiting: false }),
  actions: {
    pay: (me) =>
      !me.isWaiting &&
      step({ ...me, isWaiting: true }, request(me.paid), start('retry', 1)),
  },
  timers: { retry: (me) => step(me, request(me.paid), start('retry', 1)) },
  on: {
    paid: (me, { payment }) =>
      me.isWaiting &&
      rules.isExpected(payment, me.paid) &&
      step({ paid: me.paid + 1, isWaiting: false }, stop('retry')),
  },
});

const bank = role({
  initial: () => ({ ledger: List<number>() }),
  durable: ['ledger'],
  on: {
    pay: ({ ledger }, { from, payment }) =>
      step(
        { ledger: rules.isNew(payment, ledger) ? ledger.push(payment) : ledger },
        send(from, { kind: 'paid', payment }),
      ),
  },
});

export const payments = protocol({
  name: 'payments',
  rules,
  roles: () => ({ client: { count: 1, role: client }, bank: { count: 1, role: bank } }),
});
