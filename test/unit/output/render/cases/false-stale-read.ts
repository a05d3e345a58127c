import { Map } from 'immutable';
import {
  behaviour,
  forEach,
  invariant,
  type ProcessId,
  processes,
  type Spec,
  spec,
  system,
} from '../../../../../checker/index.ts';

type State = { accounts: Map<ProcessId, { credit: number }>; at: Map<ProcessId, string> };
const ids = processes('client', 2);
const initial: State = {
  accounts: Map(ids.map((id) => [id, { credit: 1 }])),
  at: Map(ids.map((id) => [id, 'start'])),
};
const shop = system({
  name: 'shop',
  define: () =>
    behaviour<State>(initial, {
      look: forEach(
        ids,
        ({ accounts, at }, id) =>
          at.get(id) === 'start' &&
          accounts.getIn([id, 'credit']) === 1 && { at: at.set(id, 'sure') },
      ),
      pay: forEach(
        ids,
        ({ accounts, at }, id) =>
          at.get(id) === 'sure' && {
            accounts: accounts.set(id, { credit: 0 }),
            at: at.set(id, 'paid'),
          },
      ),
    }),
});
export const shopSpec: Spec = spec(shop, {
  about: 'each client reads and writes only its own account',
  properties: [invariant('only one pays', ({ at }) => at.count((one) => one === 'paid') <= 1)],
});
