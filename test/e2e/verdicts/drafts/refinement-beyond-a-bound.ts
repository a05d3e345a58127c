// A queue of two stacks overfills, on the very step that the bound prunes.

import { atMostOverall, behaviour, refines, spec, system } from '../../../../checker/index.ts';

const CAP = 2;
const channel = system({
  name: 'channel',
  define: () =>
    behaviour(
      { items: [] as string[] },
      {
        put: ({ items }) => items.length < CAP && ['a', 'b'].map((x) => ({ items: [...items, x] })),
        take: ({ items }) => items.length > 0 && { items: items.slice(1) },
      },
    ),
});

export const stacksSpec = spec(
  system({
    name: 'stacks',
    define: () =>
      behaviour(
        { back: [] as string[], front: [] as string[] },
        {
          put: (s) => s.back.length < CAP && ['a', 'b'].map((x) => ({ back: [...s.back, x] })), // BUG: forgets the items in front
          flip: (s) => s.front.length === 0 && s.back.length > 0 && { front: s.back, back: [] },
          take: (s) => s.front.length > 0 && { front: s.front.slice(1) },
        },
      ),
  }),
  {
    about: 'two stacks are a channel',
    bounds: { size: atMostOverall(CAP, (s) => s.back.length + s.front.length) },
    properties: [
      refines('a bounded channel', channel, { map: (s) => ({ items: [...s.front, ...s.back] }) }),
    ],
  },
);
