// Two invariants read tables that end at the bound. Beyond it, one throws and the other returns undefined.

import { atMostOverall, behaviour, invariant, spec, system } from '../../../../checker/index.ts';

const ROUNDS = [{ limit: 0 }, { limit: 2 }, { limit: 4 }];
const IS_EVEN = [true, false, true];
const IS_ODD = [false, true, false];
const model = system({
  name: 'rounds',
  define: () =>
    behaviour(
      { round: 0, spent: 0 },
      {
        next: (s) => ({ round: s.round + 1 }),
        spend: (s) => s.spent < 2 * s.round && { spent: s.spent + 1 },
      },
    ),
});

export const tableSizedByBound = spec(model, {
  about: 'spending stays within the limit of the round',
  bounds: { maxRound: atMostOverall(ROUNDS.length - 1, ({ round }) => round) },
  properties: [
    invariant('within the limit', ({ round, spent }) => spent <= ROUNDS[round]!.limit),
    invariant('parity', ({ round }) => IS_EVEN[round]! || (round % 2 === 1 && IS_ODD[round]!)),
  ],
});
