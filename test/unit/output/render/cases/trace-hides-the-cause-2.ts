import { Set } from 'immutable';
import { each, invariant, type Spec, spec, vocabulary } from '../../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<{ kind: 'pay'; id: number }, 'shop' | 'bank'>();
const shop = role<null>({ initial: () => step(null, send('bank', { kind: 'pay', id: 7 })) });
const bank = role<{ mode: 'open' | 'draining'; seen: Set<number>; charges: number }>({
  initial: () => ({ mode: 'open', seen: Set(), charges: 0 }),
  actions: { drain: (me) => me.mode === 'open' && step({ ...me, mode: 'draining', seen: Set() }) },
  on: {
    pay: (me, { id }) =>
      !me.seen.has(id) && step({ ...me, seen: me.seen.add(id), charges: me.charges + 1 }),
  },
});
const roles = () => ({ shop: { count: 1, role: shop }, bank: { count: 1, role: bank } });
export const drain: Spec = spec(protocol({ name: 'drain', roles }), {
  about: 'a bank wrongly forgets the requests that it has seen when it drains',
  faults: { duplication: 1 },
  properties: [
    invariant(
      'one charge',
      each('bank', ({ charges }) => charges <= 1),
    ),
  ],
});
