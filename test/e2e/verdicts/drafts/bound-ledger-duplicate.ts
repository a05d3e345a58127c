// A ledger remembers only its last four ids, so a retry of the oldest order is booked as a sixth entry. The bound prunes that step,
// among many harmless ones.
import { atMostOverall, behaviour, forEach, invariant, spec, system } from 'holds';

const orders = [0, 1, 2, 3, 4, 5];
type State = { ledger: number[]; at: string[] };

const shop = system({
  name: 'ledger-duplicate',
  define: () =>
    behaviour<State>(
      { ledger: [], at: orders.map(() => 'new') },
      {
        submit: forEach(orders, (s, o) => s.at[o] === 'new' && { at: s.at.with(o, 'sent') }),
        book: forEach(
          orders,
          (s, o) =>
            s.at[o] === 'sent' && {
              at: s.at.with(o, 'booked'),
              ledger: s.ledger.slice(-4).includes(o) ? s.ledger : [...s.ledger, o],
            },
        ),
        retry: forEach(orders, (s, o) => s.at[o] === 'booked' && { at: s.at.with(o, 'sent') }),
      },
    ),
});

export const ledgerSpec = spec(shop, {
  about: 'orders are booked once',
  bounds: { entries: atMostOverall(5, ({ ledger }) => ledger.length) },
  properties: [
    invariant('no order is booked twice', ({ ledger }) => new Set(ledger).size === ledger.length),
  ],
});
