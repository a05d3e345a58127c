import { List, Set } from 'immutable';
import { behaviour, invariant, spec, system } from '../../../../../checker/index.ts';
import { copyRow, isCopied, UNCOPIED } from './shards.ts';

const ROWS = 12;

const store = system({
  name: 'group-commit',
  define: () =>
    behaviour(
      { copied: UNCOPIED, issued: 0, pending: Set<string>(), log: List<string>() },
      {
        copy: (state) => copyRow(state, ROWS),
        begin: (state) =>
          state.issued === 0 ? [{ ...state, issued: 1, pending: state.pending.add('begin') }] : [],
        switchOver: (state) =>
          state.issued === 1 && isCopied(state, ROWS)
            ? [{ ...state, issued: 2, pending: state.pending.add('switch') }]
            : [],
        flush: (state) => [
          { ...state, log: state.log.concat(state.pending), pending: Set<string>() },
        ],
      },
    ),
});

/** A batch has no order, so the design may write "switch" before "begin". `concat` takes the order of insertion. */
export const groupCommit = spec(store, {
  about: 'a migration writes its log in batches',
  properties: [invariant('begin comes first', ({ log }) => log.first() !== 'switch')],
});
