import { Set } from 'immutable';
import { behaviour, invariant, spec, system, value } from '../../../../checker/index.ts';

// The bug: a refund is possible after the parcel has been shipped. The invariant asks with a plain object, and only in a few states.
const shop = system({
  name: 'plain-key',
  define: () =>
    behaviour(
      { day: 0, stock: 0, events: Set<{ kind: string }>(), isRefunding: false },
      {
        wait: ({ day }) => day < 30 && { day: day + 1, isRefunding: false },
        restock: ({ stock }) => stock < 9 && { stock: stock + 1 },
        ship: ({ events, isRefunding }) =>
          !isRefunding && { events: events.add(value({ kind: 'shipped' })) },
        refund: ({ day }) => day === 14 && { isRefunding: true },
      },
    ),
});

export const plainKey = spec(shop, {
  about: 'no shipped order is refunded',
  properties: [
    invariant(
      'no refund after shipping',
      ({ events, isRefunding }) => !isRefunding || !events.has({ kind: 'shipped' }),
    ),
  ],
});
