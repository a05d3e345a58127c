import {
  behaviour,
  invariant,
  reachable,
  type Spec,
  spec,
  system,
} from '../../../../../checker/index.ts';

/** Two counters. The folders in `format-3/` have a search of this spec. */
export const countersSpec: Spec = spec(
  system({
    name: 'counters',
    define: () =>
      behaviour(
        { left: 0, right: 0 },
        {
          left: ({ left }) => left < 12 && { left: left + 1 },
          right: ({ right }) => right < 12 && { right: right + 1 },
        },
      ),
  }),
  {
    about: 'two counters that rise to 12',
    properties: [
      invariant('neither passes 12', ({ left, right }) => left <= 12 && right <= 12),
      reachable('both reach 12', ({ left, right }) => left + right === 24),
    ],
  },
);
