// A correct protocol: each replica acknowledges once, while heartbeats pile up. A duplicated message would violate its invariant.
import { invariant, spec, vocabulary } from 'holds';

const { role, protocol, step, send, sendAll } = vocabulary<
  { kind: 'store' | 'ack' | 'beat' },
  'leader' | 'replica'
>();

const leader = role({
  initial: ({ all }) => step({ acks: 0 }, sendAll(all('replica'), { kind: 'store' })),
  actions: { beat: (me, { all }) => step(me, sendAll(all('replica'), { kind: 'beat' })) },
  on: { ack: ({ acks }) => step({ acks: acks + 1 }) },
});
const replica = role({
  initial: () => ({ has: false }),
  on: {
    store: (_, { from }) => step({ has: true }, send(from, { kind: 'ack' })),
    beat: () => false,
  },
});
const roles = () => ({ leader: { count: 1, role: leader }, replica: { count: 2, role: replica } });

export const once = spec(protocol({ name: 'count-once', roles }), {
  about: 'a write is stored twice before it counts',
  properties: [
    invariant('both have it', ({ leader, replica }) =>
      leader.every(({ acks }) => acks < 2 || replica.every(({ has }) => has)),
    ),
  ],
});
