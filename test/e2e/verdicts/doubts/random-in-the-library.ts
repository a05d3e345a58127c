// A rare fault is drawn with crypto.randomInt instead of being a choice.

import { randomInt } from 'node:crypto';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';

const model = system({
  name: 'rare-fault',
  define: () =>
    behaviour(
      { lost: false, writes: 0 },
      {
        write: (s) => s.writes < 2 && { writes: s.writes + 1, lost: randomInt(1_000_000) === 0 },
      },
    ),
});

export const randomInTheLibrary = spec(model, {
  about: 'rare fault',
  properties: [invariant('nothing is lost', ({ lost, writes }) => writes === 0 || !lost)],
});
