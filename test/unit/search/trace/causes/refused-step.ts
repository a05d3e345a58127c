import {
  behaviour,
  eventually,
  rulebook,
  spec,
  system,
  weak,
} from '../../../../../checker/index.ts';

const rules = rulebook({ accepts: (_claim: number, _seen: number): boolean => true });
export const refused = spec(
  system({
    name: 'refused-step',
    rules,
    define: () =>
      behaviour(
        { seen: 1, knows: false },
        {
          bump: (s) => s.seen === 1 && { seen: 3 },
          learn: (s) => rules.accepts(2, s.seen) && { knows: true }, // learn
        },
      ),
  }),
  {
    about: 'a rule blocks progress',
    properties: [eventually('it knows', (s) => s.knows, { fairness: weak('learn') })],
    variants: {
      strict: {
        set: { accepts: (claim: number, seen: number) => claim > seen },
        violates: 'it knows',
      },
    },
  },
);
