// A correct buffer, whose type invariant repeats the bound.

import { atMostOverall, behaviour, invariant, spec, system } from '../../../../checker/index.ts';

// Producer and consumer; sequence numbers are limited by a bound, and the log has a slot for each.
const MAX = 3;

export const bufferSpec = spec(
  system({
    name: 'buffer',
    define: () =>
      behaviour(
        { sent: 0, got: 0, buffer: [] as number[] },
        {
          produce: ({ sent, buffer }) =>
            buffer.length < 2 && { sent: sent + 1, buffer: [...buffer, sent] },
          consume: ({ got, buffer }) =>
            buffer.length > 0 && { got: got + 1, buffer: buffer.slice(1) },
        },
      ),
  }),
  {
    about: 'a buffer keeps the order',
    bounds: { sent: atMostOverall(MAX, (s) => s.sent) },
    properties: [
      invariant(
        'TypeOK',
        ({ sent, got, buffer }) => sent >= 0 && sent <= MAX && got <= MAX && buffer.length <= 2,
      ),
      invariant('in order', ({ got, buffer }) => buffer.every((n, i) => n === got + i)),
    ],
  },
);
