// A correct issuer of tickets, with a history variable that a bound limits.

import { List } from 'immutable';
import {
  atMostOverall,
  invariant,
  messagesInFlight,
  observe,
  reachable,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';

const { role, protocol, step, send } = vocabulary<
  { kind: 'ask' } | { kind: 'ticket'; n: number },
  'issuer' | 'user'
>();
const issuer = role<{ next: number }>({
  initial: () => ({ next: 1 }),
  durable: ['next'],
  on: {
    ask: (me, { from }) => step({ next: me.next + 1 }, send(from, { kind: 'ticket', n: me.next })),
  },
});
const user = role({
  initial: () => ({ ticket: 0 }),
  actions: { ask: (me) => step(me, send('issuer', { kind: 'ask' })) },
  on: { ticket: (_, { n }) => step({ ticket: n }) },
});
const base = protocol({
  name: 'tickets',
  roles: () => ({
    issuer: { count: 1, role: issuer },
    user: { count: 2, role: user, symmetric: true },
  }),
});
const model = observe(base, {
  initial: List<number>(),
  note: {
    user: (before, after) =>
      after.ticket !== before.ticket && after.ticket > 0 ? after.ticket : undefined,
  },
  record: (all, ticket) => all.push(ticket),
});

export const historyVariable = spec(model, {
  about: 'no ticket is used twice',
  faults: { crash: 1, restart: 1 },
  bounds: {
    used: atMostOverall(2, (_, { history }) => history.size),
    issued: atMostOverall(4, ({ issuer }) => issuer.first()!.next),
    inFlight: messagesInFlight(2),
  },
  properties: [
    invariant('tickets are distinct', (_, { history }) => history.toSet().size === history.size),
    reachable('two tickets', (_, { history }) => history.size === 2),
  ],
});
