import { integer, invariant, reachable, type Spec, spec, vocabulary } from '../checker/index.ts';

const { role, protocol, step, sendAll } = vocabulary<
  { readonly kind: 'vote' },
  'teller' | 'voter'
>();

const teller = role<{ readonly votes: number }>({
  initial: () => ({ votes: 0 }),
  on: { vote: ({ votes }) => step({ votes: votes + 1 }) },
});

const voter = role<{ readonly hasVoted: boolean }>({
  initial: () => ({ hasVoted: false }),
  actions: {
    vote: ({ hasVoted }, { all }) =>
      !hasVoted && step({ hasVoted: true }, sendAll(all('teller'), { kind: 'vote' })),
  },
});

const poll = protocol({
  name: 'poll',
  parameters: { voters: integer(3, { from: 1, to: 5 }) },
  roles: ({ voters }) => ({
    teller: { count: 1, role: teller },
    voter: { count: voters, symmetric: true, role: voter },
  }),
});

export const pollSpec: Spec = spec(poll, {
  about: 'a teller who counts votes',
  properties: [
    invariant('only cast votes are counted', ({ teller, voter }) =>
      teller.every(({ votes }) => votes <= voter.count(({ hasVoted }) => hasVoted)),
    ),
    reachable('two votes are counted', ({ teller }) => teller.some(({ votes }) => votes === 2)),
  ],
  faults: { loss: 1 },
  variants: { duplicated: { set: { duplication: 1 }, violates: 'only cast votes are counted' } },
});
