// The keys of `acked` are the names of processes, which breaks any symmetry.
import { integer, invariant, spec, vocabulary } from 'holds';

const { role, protocol, step, send, sendAll } = vocabulary<
  { kind: 'copy' | 'ack' },
  'primary' | 'replica'
>();

const primary = role<{ acked: Record<string, boolean> }>({
  initial: ({ all }) => step({ acked: {} }, sendAll(all('replica'), { kind: 'copy' })),
  on: { ack: (me, { from }) => step({ acked: { ...me.acked, [`${from}`]: true } }) },
});
const replica = role({
  initial: () => ({ has: false }),
  on: { copy: (_, { from }) => step({ has: true }, send(from, { kind: 'ack' })) },
});
const model = (symmetric: boolean) =>
  protocol({
    name: 'ids-as-keys',
    parameters: { replicas: integer(3, { from: 1, to: 9 }) },
    roles: ({ replicas }) => ({
      primary: { count: 1, role: primary },
      replica: { count: replicas, role: replica, symmetric },
    }),
  });

export const idsAsKeys = (symmetric: boolean) =>
  spec(model(symmetric), {
    about: 'a primary counts acknowledgements',
    properties: [
      invariant('no more acknowledgements than copies', ({ primary, replica }) =>
        primary.every(({ acked }) => Object.keys(acked).length <= replica.count(({ has }) => has)),
      ),
    ],
  });
