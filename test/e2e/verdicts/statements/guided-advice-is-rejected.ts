// A model with an adversary, which allows no other network.

import {
  adversary,
  eachPair,
  integer,
  invariant,
  spec,
  vocabulary,
} from '../../../../checker/index.ts';

type Message = { kind: 'proposal' | 'vote' | 'certified'; value: number };
const { role, protocol, step, send } = vocabulary<Message, 'replica' | 'adversary'>();
const replica = (appends: boolean) =>
  role<{ voted: boolean; known: readonly number[] }>({
    initial: () => ({ voted: false, known: [] }),
    on: {
      proposal: (me, { value }) =>
        !me.voted && step({ ...me, voted: true }, send('adversary', { kind: 'vote', value })),
      certified: (me, { value }) =>
        !me.known.includes(value) &&
        step({ ...me, known: appends ? [...me.known, value].sort() : [value] }),
    },
  });

export const certified = spec(
  protocol({
    name: 'guided-advice-is-rejected',
    parameters: { appends: true, values: integer(2, { from: 2, to: 40 }) },
    roles: ({ appends, values }) => ({
      replica: { count: 3, symmetric: true, role: replica(appends) },
      adversary: adversary<Message>({
        traitors: 1,
        invents: () => Array.from({ length: values }, (_, value) => ({ kind: 'proposal', value })),
        certificates: {
          certified: {
            of: 'vote',
            quorum: 3,
            justifies: ({ value }) => [{ kind: 'certified', value }],
          },
        },
      }),
    }),
  }),
  {
    about: 'replicas remember the certificates that they have seen',
    network: 'any',
    properties: [
      invariant(
        'one value',
        eachPair('replica', (a, b) => new Set([...a.known, ...b.known]).size <= 1),
      ),
    ],
  },
);
