import { Set } from 'immutable';
import { behaviour, invariant, spec, system } from '../../../../../checker/index.ts';
import { copyRow, isCopied, UNCOPIED } from './shards.ts';

const ROWS = 9;

const migration = system({
  name: 'empty-at-first',
  define: () =>
    behaviour(
      { copied: UNCOPIED, isDone: false, charges: [] as { order: number }[] },
      {
        copy: (state) => copyRow(state, ROWS),
        finish: (state) =>
          !state.isDone && isCopied(state, ROWS)
            ? [{ ...state, isDone: true, charges: [{ order: 1 }, { order: 1 }] }]
            : [],
        rest: (state) => (state.isDone ? [state] : []),
      },
    ),
});

/** The invariant gets no object before the last state. */
export const emptyAtFirst = spec(migration, {
  about: 'three shards are copied, and the last step is wrong',
  properties: [invariant('charged once', ({ charges }) => Set(charges).size === charges.length)],
});
