// A violation that needs the highest term that the bound allows.

import { atMost, invariant, spec, vocabulary } from '../../../../../checker/index.ts';

const { role, protocol, step, sendAll } = vocabulary<{ kind: 'ask'; term: number }, 'server'>();
const server = role({
  initial: () => ({ term: 0, stood: 0 }),
  actions: {
    stand: ({ term }, { peers }) =>
      step({ term: term + 1, stood: term + 1 }, sendAll(peers, { kind: 'ask', term: term + 1 })),
  },
  on: { ask: (me, { term }) => term > me.term && step({ ...me, term }) },
});

export const boundedTerms = spec(
  protocol({ name: 'bounded-terms', roles: () => ({ server: { count: 3, role: server } }) }),
  {
    about: 'the terms are already bounded',
    network: 'any',
    bounds: { maxTerm: atMost(5, 'server', ({ term }) => term) },
    properties: [
      invariant('not all stand in term 5', ({ server }) => server.some(({ stood }) => stood < 5)),
    ],
  },
);
