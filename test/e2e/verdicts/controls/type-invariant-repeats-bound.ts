// The protocol is correct, but TypeOK repeats the bound, as many TLA+ specs do. The model does reach epoch 3.

import { atMostOverall, behaviour, invariant, spec, system } from '../../../../checker/index.ts';

const MAX = 2;
const model = system({
  name: 'epochs',
  define: () =>
    behaviour(
      { epoch: 0, seen: 0 },
      {
        advance: (s) => ({ epoch: s.epoch + 1 }),
        learn: (s) => s.seen < s.epoch && { seen: s.epoch },
      },
    ),
});

export const typeInvariantRepeatsBound = spec(model, {
  about: 'a follower never runs ahead',
  bounds: { maxEpoch: atMostOverall(MAX, ({ epoch }) => epoch) },
  properties: [
    invariant('TypeOK', ({ epoch }) => epoch >= 0 && epoch <= MAX),
    invariant('not ahead', (s) => s.seen <= s.epoch),
  ],
});
