// The module saves randomInt when it loads, as a CommonJS module does. One draw in a billion would violate the invariant.

import crypto from 'node:crypto';
import { behaviour, invariant, spec, system } from '../../../../checker/index.ts';

const { randomInt } = crypto;
const model = system({
  name: 'saved-random',
  define: () =>
    behaviour(
      { ids: 0, clash: false },
      { draw: (s) => s.ids < 2 && { ids: s.ids + 1, clash: randomInt(1_000_000_000) === 7 } },
    ),
});

export const randomSavedAtLoad = spec(model, {
  about: 'ids never clash',
  properties: [invariant('no clash', ({ ids, clash }) => ids < 2 || !clash)],
});
