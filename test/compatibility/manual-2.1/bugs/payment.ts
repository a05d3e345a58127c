import { each, invariant, reachable, some, spec, vocabulary } from 'holds';

const { role, protocol, step, send } = vocabulary<{ kind: 'pay' | 'paid' }, 'shop' | 'bank'>();

const shop = role({
  initial: () => ({ tries: 0, done: false }),
  actions: {
    request: (me) => !me.done && me.tries < 2 && step({ ...me, tries: me.tries + 1 }, send('bank', { kind: 'pay' })),
  },
  on: { paid: (me) => step({ ...me, done: true }) },
});

const bank = role({
  initial: () => ({ charges: 0, seen: false }),
  durable: ['charges', 'seen'],
  actions: { expire: (me) => me.seen && step({ ...me, seen: false }) },
  on: {
    pay(me, { from }) {
      if (me.charges === 1) debugger; // or console.log(me)
      return step(me.seen ? me : { charges: me.charges + 1, seen: true }, send(from, { kind: 'paid' }));
    },
  },
});

const roles = () => ({ shop: { count: 1, role: shop }, bank: { count: 1, role: bank } });

export const paymentSpec = spec(protocol({ name: 'payment', roles }), {
  about: 'a shop retries a payment',
  faults: { crash: 1, restart: 1, tornWrite: 1 },
  crashing: ['bank'],
  writeOrder: { bank: [['charges', 'seen']] },
  properties: [
    invariant('one charge', each('bank', ({ charges }) => charges <= 1)),
    reachable('the shop is paid', some('shop', ({ done }) => done)),
  ],
});
