import { List, Set } from 'immutable';
import { behaviour, invariant, spec, system } from '../../../../../checker/index.ts';

const grid = system({
  name: 'plain-key-late-effect',
  define: () =>
    behaviour(
      { at: { seen: Set<unknown>([List([1])]), x: 0, y: 0 } },
      {
        x: ({ at }) => at.x < 329 && { at: { ...at, x: at.x + 1 } },
        y: ({ at }) => at.y < 329 && { at: { ...at, y: at.y + 1 } },
      },
    ),
});

/** The lookup is made in every state, but matters in one of 108,900. */
export const plainKeyLateEffect = spec(grid, {
  about: 'a lookup',
  properties: [
    invariant('unseen', ({ at }) => !(at.seen.has([1]) && at.x === 323 && at.y === 319)),
  ],
});
