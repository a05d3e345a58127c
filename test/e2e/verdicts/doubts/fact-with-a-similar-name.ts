// A correct model, in which the field "round" of a fact resembles the field "rounds" of the state.

import { Set } from 'immutable';
import { invariant, remember, spec, vocabulary } from '../../../../checker/index.ts';

const { role, protocol, step } = vocabulary<never, 'dealer'>();
const dealer = role({
  initial: () => ({ rounds: 0, card: null as number | null }),
  actions: { deal: (me) => me.rounds < 3 && step({ rounds: me.rounds + 1, card: 10 + me.rounds }) },
});
const game = remember(
  protocol({ name: 'dealer', roles: () => ({ dealer: { count: 1, role: dealer } }) }),
  {
    facts: { dealt: Set<{ round: number; card: number }>() },
    by: { dealer: (_, { rounds, card }) => ({ dealt: card !== null && { round: rounds, card } }) },
  },
);

export const gameSpec = spec(game, {
  about: 'a dealer',
  properties: [
    invariant('only three cards are dealt', (_, { history }) => history.dealt.size <= 3),
  ],
});
