// A reader that enters, however many numbers the others draw meanwhile.

import {
  behaviour,
  eventually,
  type Rising,
  rising,
  spec,
  system,
  weak,
} from '../../../../../checker/index.ts';

const Seq = rising('seq');
const model = system({
  name: 'slow-reader',
  define: () =>
    behaviour<{ counter: Rising<'seq'>; mine: Rising<'seq'> | null }>(
      { counter: Seq.first, mine: Seq.first },
      {
        anotherReader: ({ counter }) => ({ counter: counter.next }),
        enter: ({ mine }) => mine !== null && { mine: null },
      },
    ),
});

export const slowReader = spec(model, {
  about: 'other readers draw numbers while one reader is slow',
  rising: { seq: 3 },
  properties: [
    eventually('the reader enters', ({ mine }) => mine === null, { fairness: weak('enter') }),
  ],
});
