// A correct model never sets its error flag. The variant plants its bug with a parameter, not with a rule.
import { each, invariant, spec, vocabulary } from 'holds';

const { role, protocol, step, send } = vocabulary<{ kind: 'charge' }, 'shop' | 'bank'>();

const shop = role({ initial: () => step({}, send('bank', { kind: 'charge' })) });
const bank = (deduplicates: boolean) =>
  role({
    initial: () => ({ charged: false, chargedTwice: false }),
    on: {
      charge: (me) =>
        !(deduplicates && me.charged) && step({ charged: true, chargedTwice: me.charged }),
    },
  });
const model = protocol({
  name: 'flag-called-vacuous',
  parameters: { deduplicates: true },
  roles: ({ deduplicates }) => ({
    shop: { count: 1, role: shop },
    bank: { count: 1, role: bank(deduplicates) },
  }),
});

export const flag = spec(model, {
  about: 'a duplicate is charged once',
  faults: { duplication: 1 },
  properties: [
    invariant(
      'never charged twice',
      each('bank', ({ chargedTwice }) => !chargedTwice),
    ),
  ],
  variants: {
    'no-deduplication': { set: { deduplicates: false }, violates: 'never charged twice' },
  },
});
