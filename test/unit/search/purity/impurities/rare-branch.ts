import { Set } from 'immutable';
import { behaviour, invariant, spec, system } from '../../../../../checker/index.ts';

const LAST = 200_000;

const model = system({
  name: 'rare-branch',
  define: () =>
    behaviour(
      { n: 0, votes: Set([1, 2]), leaders: 0 },
      {
        act: ({ n, votes }) => {
          // @ts-expect-error A Set has no length.
          if (n === 150_001) return { leaders: 1 + Number(votes.length > 1) };
          return [n + 1, 2 * n + 2].filter((next) => next < LAST).map((next) => ({ n: next }));
        },
      },
    ),
});

/** With `size`, the invariant is violated. */
export const rareBranch = spec(model, {
  about: 'a mistake in a branch that one late call takes',
  properties: [invariant('at most one leader', ({ leaders }) => leaders <= 1)],
});
