// A synchronous network never lets the shop retry, and so hides the planted bug.

import {
  each,
  eventually,
  invariant,
  rulebook,
  spec,
  vocabulary,
  weak,
} from '../../../../checker/index.ts';

const { role, protocol, step, send, start, stop } = vocabulary<
  { kind: 'charge' } | { kind: 'done' },
  'shop' | 'bank',
  'retry'
>();
const rules = rulebook({ isNew: (charges: number) => charges === 0 });
const attempt = [send('bank', { kind: 'charge' }), start('retry', 2)];

const shop = role<{ paid: boolean }>({
  initial: () => step({ paid: false }, attempt),
  timers: { retry: (me) => step(me, attempt) },
  on: { done: () => step({ paid: true }, stop('retry')) },
});
const bank = role<number>({
  initial: () => 0,
  on: {
    charge: (charges, { from }) =>
      step(rules.isNew(charges) ? charges + 1 : charges, send(from, { kind: 'done' })),
  },
});
const roles = () => ({ shop: { count: 1, role: shop }, bank: { count: 1, role: bank } });

export const charging = spec(protocol({ name: 'advice-skips-variants', rules, roles }), {
  about: 'a retried charge counts once',
  properties: [
    invariant(
      'one charge',
      each('bank', (charges) => charges <= 1),
    ),
    eventually(
      'it is paid',
      each('shop', ({ paid }) => paid),
      { fairness: weak('deliver') },
    ),
  ],
  variants: { 'charges-again': { set: { isNew: true }, violates: 'one charge' } },
});
