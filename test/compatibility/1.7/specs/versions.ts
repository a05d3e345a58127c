import { List } from 'immutable';
import {
  integer,
  invariant,
  messagesInFlight,
  observe,
  rulebook,
  type Spec,
  spec,
  vocabulary,
} from '../checker/index.ts';

const { role, protocol, step, send, sendAll } = vocabulary<
  { readonly kind: 'put' | 'ack'; readonly version: number },
  'primary' | 'replica'
>();

const rules = rulebook({ accepts: (version: number, stored: number) => version > stored });

const primary = (writes: number) =>
  role<number>({
    initial: () => 0,
    actions: {
      write: (sent, { all }) =>
        sent < writes &&
        step(sent + 1, sendAll(all('replica'), { kind: 'put', version: sent + 1 })),
    },
    on: { ack: () => false },
  });

const replica = role<number>({
  initial: () => 0,
  on: {
    put: (stored, { from, version }) =>
      step(rules.accepts(version, stored) ? version : stored, send(from, { kind: 'ack', version })),
  },
});

const model = protocol({
  name: 'versions',
  parameters: { writes: integer(2, { from: 1, to: 6 }) },
  rules,
  roles: ({ writes }) => ({
    primary: { count: 1, role: primary(writes) },
    replica: { count: 2, role: replica },
  }),
});

const withChanges = observe(model, {
  initial: List<number>(),
  note: { replica: (before, after) => after - before },
  record: (changes, change: number) => changes.push(change),
});

const RISES = 'versions only rise';

export const versionsSpec: Spec = spec(withChanges, {
  about: 'a history under any network, and a loss that only makes room',
  bounds: { inFlight: messagesInFlight(3) },
  scopes: { lossy: { loss: 1 }, 'any network': { network: 'any' } },
  properties: [invariant(RISES, (_, { history }) => history.every((change) => change > 0))],
  variants: {
    'makes-room': { set: { accepts: true, loss: 1 }, violates: RISES },
    'any-network': { set: { accepts: true, network: 'any' }, violates: RISES },
  },
});
