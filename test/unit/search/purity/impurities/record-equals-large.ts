import { Record } from 'immutable';
import { behaviour, invariant, spec, system } from '../../../../../checker/index.ts';
import { copyRow, UNCOPIED } from './shards.ts';

const ROWS = 34;
const Ballot = Record({ round: 0, voters: [] as number[] });
const ballot = (round: number) => Ballot({ round, voters: [1] });

const migration = system({
  name: 'record-equals-large',
  define: () =>
    behaviour(
      { copied: UNCOPIED, isDone: false, a: ballot(1), b: ballot(2) },
      {
        copy: (state) => copyRow(state, ROWS),
        finish: (state) =>
          !state.isDone && state.copied.reduce((a, b) => a + b) >= 3 * ROWS - 10
            ? [{ ...state, isDone: true, b: ballot(1) }]
            : [],
        rest: (state) => (state.isDone ? [state] : []),
      },
    ),
});

/** `equals` compares the arrays by identity, which decides the invariant in 286 of 43,161 states. */
export const recordEqualsLarge = spec(migration, {
  about: 'three shards are copied, and the last step is wrong',
  properties: [
    invariant(
      'the ballots differ',
      ({ copied, a, b }) => copied.every((count) => count <= ROWS) && !a.equals(b),
    ),
  ],
});
