/** A counter without an end, whose failing properties come after many that hold. */

import {
  atMostOverall,
  behaviour,
  integer,
  invariant,
  refines,
  type Spec,
  type SystemSubject,
  spec,
  system,
  weak,
} from '../../../../../checker/index.ts';

const counter = system({
  name: 'counter',
  parameters: { by: integer(1, { from: 1, to: 3 }) },
  define: ({ by }) =>
    behaviour(
      { n: 0, m: 0 },
      {
        up: ({ n }) => ({ n: n + by }),
        aside: ({ m }) => ({ m: m + 1 }),
      },
    ),
});

const many = <State extends { readonly n: number }>() =>
  Array.from({ length: 40 }, (_, index) =>
    invariant<SystemSubject<State>>(`n is not ${-1 - index}`, ({ n }) => n !== -1 - index),
  );

export const counterSpec: Spec = spec(counter, {
  about: 'a counter without an end',
  scopes: { ones: { by: 1 }, twos: { by: 2 }, threes: { by: 3 } },
  properties: [...many(), invariant('n is not 2', ({ n }) => n !== 2)],
});

export const boundedSpec: Spec = spec(counter, {
  name: 'bounded',
  about: 'a violation on a step that a bound prunes',
  bounds: { sum: atMostOverall(1, ({ n, m }) => n + m) },
  properties: [invariant('n is not 2', ({ n }) => n !== 2)],
});

const lamp = (name: string) =>
  system({
    name,
    define: () => behaviour({ n: 0 }, { light: ({ n }) => n === 0 && { n: 1 } }),
  });

export const lampSpec: Spec = spec(lamp('lamp'), {
  about: 'a lamp that need not be lit',
  properties: [
    ...many(),
    refines('it is a lamp', lamp('ideal'), { map: ({ n }) => ({ n }), keeps: weak('light') }),
  ],
});
