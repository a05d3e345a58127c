import {
  action,
  alwaysEventually,
  anyStep,
  deadlockFree,
  eventually,
  formula,
  invariant,
  noTwo,
  oneOf,
  refines,
  type Spec,
  spec,
  strong,
  weak,
} from '../checker/index.ts';
import { bench, crowd, people } from '../models/bench.ts';

export const benchSpec: Spec = spec(bench, {
  about: 'people who sit down on a bench',
  assume: ({ seats }) => seats > 1,
  properties: ({ seats }) => [
    invariant('the last seat has one person', ({ seat }) => noTwo(seat, (one) => one === seats)),
    deadlockFree('it never ends'),
    refines('it counts who sits', crowd, {
      map: ({ seat }) => ({ sitting: seat.count((one) => one !== 0) }),
      keeps: weak('more'),
      fairness: weak(oneOf('invite', 'sit')),
    }),
    eventually('something happens', ({ guests }) => !guests.isEmpty(), { fairness: weak(anyStep) }),
    alwaysEventually('the first sits again and again', ({ seat }) => seat.first() !== 0, {
      fairness: [
        weak('invite', 'leave'),
        strong(action('sit', people[0]), action('sit', people[1])),
      ],
    }),
    formula(
      'all sit at once, or somebody gets up again and again',
      ({ always, eventually, everyStep, implies, not, or, someStep }) =>
        implies(
          eventually(({ guests }) => !guests.isEmpty()),
          or(
            eventually(({ order }) => order.isEmpty()),
            always(eventually(someStep((before, after) => after.order.size > before.order.size))),
            not(eventually(everyStep((before, after) => after.order.size >= before.order.size))),
          ),
        ),
      { fairness: weak(anyStep) },
    ),
  ],
  variants: {
    'on-each-other': { set: { isFree: true }, violates: 'the last seat has one person' },
    'too-small': { set: { seats: 1 }, violates: 'it counts who sits: fairness' },
  },
});

export const crowdSpec: Spec = spec(crowd, {
  about: 'how many sit',
  properties: [invariant('the bench is long enough', ({ sitting }) => sitting <= 3)],
});
