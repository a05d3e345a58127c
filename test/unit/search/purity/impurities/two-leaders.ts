import { Map, Set } from 'immutable';
import { behaviour, invariant, spec, system } from '../../../../../checker/index.ts';
import { copyRow, isCopied, UNCOPIED } from './shards.ts';

const ROWS = 12;

const cluster = system({
  name: 'two-leaders',
  define: () =>
    behaviour(
      { copied: UNCOPIED, owners: Map<string, Set<string>>(), cleaned: 0 },
      {
        copy: (state) => copyRow(state, ROWS),
        // The bug: each node takes the lock without looking.
        lock: (state) =>
          state.cleaned === 0 && isCopied(state, ROWS)
            ? ['a', 'b'].map((node) => ({
                ...state,
                owners: state.owners.update('table', Set(), (all) => all.add(node)),
              }))
            : [],
        clean: (state) =>
          state.cleaned < 9 && state.owners.size + state.cleaned > 0
            ? [{ ...state, owners: state.owners.clear(), cleaned: state.cleaned + 1 }]
            : [],
        rest: (state) => (state.cleaned === 9 ? [state] : []),
      },
    ),
});

export const twoLeaders = spec(cluster, {
  about: 'one node switches the table over',
  // @ts-expect-error A Set has no length.
  properties: [invariant('one owner', ({ owners }) => !((owners.get('table') ?? []).length > 1))],
});
