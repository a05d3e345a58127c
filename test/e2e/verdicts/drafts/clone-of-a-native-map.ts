// A correct model that copies a native Map, two of whose values are equal.
import { behaviour, forEach, invariant, spec, system } from 'holds';

type State = { stock: Record<string, { left: number }>; sold: number };

type Stock = Map<string, { left: number }>;

const shop = (copy: (stock: Stock) => Stock) =>
  system({
    name: 'stock',
    define: () =>
      behaviour<State>(
        { stock: { hat: { left: 1 }, cap: { left: 1 } }, sold: 0 },
        {
          sell: forEach(['hat', 'cap'], (state: State, item) => {
            const stock = copy(new Map(Object.entries(state.stock)));
            if (stock.get(item)!.left === 0) return false;
            stock.get(item)!.left--;
            return { stock: Object.fromEntries(stock), sold: state.sold + 1 };
          }),
        },
      ),
  });

export const shopWith = (copy: (stock: Stock) => Stock) =>
  spec(shop(copy), {
    about: 'nothing is oversold',
    properties: [invariant('at most two are sold', ({ sold }) => sold <= 2)],
  });
