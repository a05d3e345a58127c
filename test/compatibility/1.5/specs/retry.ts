import {
  anyStep,
  atRandom,
  each,
  eventually,
  integer,
  invariant,
  type Spec,
  spec,
  vocabulary,
  weak,
} from '../checker/index.ts';

/** A client needs several successful attempts in a row. */
type Client = { readonly streak: number };

const { role, protocol, step } = vocabulary<never, 'client'>();

const client = (needed: number, stopsShort: boolean) =>
  role<Client>({
    initial: () => ({ streak: 0 }),
    actions: {
      attempt: ({ streak }) =>
        streak < needed &&
        atRandom([
          step({ streak: 0 }),
          step({ streak: stopsShort ? (streak + 1) % needed : streak + 1 }),
        ]),
    },
  });

const model = protocol({
  name: 'retry',
  parameters: {
    clients: integer(2, { from: 1, to: 3 }),
    needed: integer(3, { from: 1, to: 30 }),
    stopsShort: false,
  },
  roles: ({ clients, needed, stopsShort }) => ({
    client: { count: clients, role: client(needed, stopsShort) },
  }),
});

const SUCCEEDS = 'every client succeeds';

export const retrySpec: Spec = spec(model, {
  about: 'clients repeat an attempt that fails at random',
  properties: ({ needed }) => [
    invariant(
      'a client stops when it has succeeded',
      each('client', ({ streak }) => streak <= needed),
    ),
    eventually(
      SUCCEEDS,
      each('client', ({ streak }) => streak === needed),
      { fairness: weak(anyStep), probability: 1 },
    ),
  ],
  variants: { 'stops-short': { set: { stopsShort: true }, violates: SUCCEEDS } },
});
